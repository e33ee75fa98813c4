package io.chronik.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Locale;
import java.util.Random;

/// A shop's events of about 200 bytes, which compress about as well as real ones. Always the same sequence.
public final class JsonEvents {
    public static final String SCHEMA = """
            {"type": "object", "required": ["event", "at"], "properties": {
              "event": {"type": "string"}, "at": {"type": "integer"}, "action": {"type": "string"},
              "customer": {"type": "string"}, "path": {"type": "string"}, "amount": {"type": "number"},
              "country": {"type": "string"}, "client": {"type": "string"}, "quantity": {"type": "integer"}}}""";

    private static final List<String> ACTIONS = List.of("open", "filter", "compare", "add", "remove", "pay", "review");
    private static final List<String> COUNTRIES = List.of("DE", "FR", "JP", "US");

    private final Random random = new Random(3);

    public byte[] next() {
        return String.format(
                        Locale.ROOT,
                        "{\"event\":\"%016x\",\"at\":%d,\"action\":\"%s\",\"customer\":\"c-%d\","
                                + "\"path\":\"/catalog/articles/%d\",\"amount\":%.2f,\"country\":\"%s\","
                                + "\"client\":\"storefront/4.2 (Android 15)\",\"quantity\":%d}",
                        random.nextLong(),
                        1_800_000_000_000L + random.nextInt(60_000),
                        pick(ACTIONS),
                        random.nextInt(1_000_000),
                        random.nextInt(20_000),
                        500 * random.nextDouble(),
                        pick(COUNTRIES),
                        1 + random.nextInt(5))
                .getBytes(UTF_8);
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

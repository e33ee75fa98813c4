package io.chronik.it.responses;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/// Collects the fields in which responses to generated requests differ, one entry for each API and field. The order of
/// arrays is ignored. Two brokers drift apart under such requests, so an entry is a lead to confirm with a scenario.
public final class FieldReport {
    private static final int MAX_VALUE_CHARS = 200;

    /// A response without its length, and the port of the broker that sent it.
    public record Response(ByteBuffer frame, int port) {}

    private final KnownDifferences known = new KnownDifferences();
    private final Map<String, String> examples = new TreeMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private int compared;

    public void add(ApiKeys api, int version, Response here, Response kafka, Supplier<String> request) {
        compared++;
        for (Difference difference : Difference.between(fields(api, version, here), fields(api, version, kafka))) {
            if (difference.here().startsWith("order ") || known.explain(api, difference)) continue;
            String field = api + " " + difference.path().replaceAll("(?s)\\[.*?]", "[]");
            counts.merge(field, 1, Integer::sum);
            examples.computeIfAbsent(
                    field,
                    _ -> "here %s, Kafka %s%n  %s"
                            .formatted(brief(difference.here()), brief(difference.kafka()), request.get()));
        }
    }

    private JsonNode fields(ApiKeys api, int version, Response response) {
        JsonNode raw = ResponseReader.read(api, version, response.frame.duplicate());
        return new Normalizer(api, response.port, "~", Map.of(), known).normalize(raw);
    }

    private static String brief(String value) {
        return value.length() > MAX_VALUE_CHARS ? value.substring(0, MAX_VALUE_CHARS) + "…" : value;
    }

    @Override
    public String toString() {
        return examples.entrySet().stream()
                .map(entry ->
                        "%s, %d times: %s%n".formatted(entry.getKey(), counts.get(entry.getKey()), entry.getValue()))
                .collect(Collectors.joining("", "fields that differ in %d responses:%n".formatted(compared), ""));
    }
}

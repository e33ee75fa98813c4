package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.chronik.protocol.Failure;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `-Dtest.scale=N` runs more cases.
@Tag("slow")
class FilterFuzzTest {
    private static final int SEEDS = 3_000 * Integer.getInteger("test.scale", 1);
    private static final List<String> PIECES = List.of(
            " ", " ", " ", "\n", "(", "(", ")", ")", "OR", " or ", " AND ", "&&", "||", "\"", "“", "”", "'", "/", "\\",
            "key", "value", "value.", "header.", ".", ":", "=", "!", "<", ">", "a", "b", "1", "-", "$1", "*", "[0]",
            "{", "ü", "\ud83d", "\u2028", "\u00a0", "\\u00", "\\ud83d");

    private static ConsumerRecord<byte[], byte[]> record(String key, String value) {
        return new ConsumerRecord<>("t", 0, 0, key.getBytes(UTF_8), value.getBytes(UTF_8));
    }

    private static String noise(Random random, int maxPieces) {
        return random.ints(random.nextInt(maxPieces), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }

    @Test
    void anyTextIsAFilterOrIsRejectedWithAMessage() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            String text = noise(random, seed % 50 == 0 ? 200 : 14);
            assertThatCode(() -> {
                        try {
                            FilterMatcher matcher = new FilterMatcher(Filter.parse(text));
                            matcher.matches(record(noise(random, 9), "{\"a\":[{\"b\":1}," + noise(random, 9)));
                            assertThat(matcher.hint().map(FilterHint::text).orElse("none."))
                                    .matches("(?s).+[.?]");
                        } catch (Failure rejected) {
                            assertThat(rejected.getMessage()).containsAnyOf("filter", "regular expression", "repeats");
                        }
                    })
                    .as("seed %d: %s", seed, text)
                    .doesNotThrowAnyException();
        }
    }

    private record Formula(String text, boolean value, boolean isAlternative) {
        String asOperandOfAnd() {
            return isAlternative ? "(" + text + ")" : text;
        }
    }

    @Test
    void andBindsMoreTightlyThanOrAndParenthesesMoreThanBoth() {
        var record = record("yes", "{\"n\":1,\"s\":\"f(x) y\"}");
        for (int seed = 0; seed < SEEDS; seed++) {
            Formula formula = formula(new Random(seed), 4);

            assertThat(new FilterMatcher(Filter.parse(formula.text)).matches(record))
                    .as("seed %d: %s", seed, formula.text)
                    .isEqualTo(formula.value);
        }
    }

    private static Formula formula(Random random, int depth) {
        if (depth == 0 || random.nextInt(5) == 0) {
            boolean value = random.nextBoolean();
            return new Formula(
                    value
                            ? any(random, "yes", "key:ye", "value.n = 1", "\"x) y\"", "/(y|z)es/", "f(x)")
                            : any(random, "no", "key:no", "value.n>1", "\"x) or\"", "/(n|m)o/", "g(x)"),
                    value,
                    false);
        }
        Formula left = formula(random, depth - 1);
        Formula right = formula(random, depth - 1);
        if (random.nextBoolean())
            return new Formula(
                    left.text + any(random, " OR ", " or ", " || ") + right.text, left.value || right.value, true);
        return new Formula(
                left.asOperandOfAnd() + any(random, " ", " AND ", " and ", " && ") + right.asOperandOfAnd(),
                left.value && right.value,
                false);
    }

    private static String any(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Test
    void textIsFoundWhicheverOfItsCharactersAreEscaped() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            StringBuilder plain = new StringBuilder();
            StringBuilder escaped = new StringBuilder("-".repeat(random.nextInt(17)));
            for (int i = random.nextInt(1, 6); i > 0; i--) {
                String character = any(random, "a", "u", "/", "ü", "東", "😀");
                plain.append(character);
                if (random.nextBoolean()) escaped.append(character);
                else
                    character
                            .chars()
                            .forEach(unit -> escaped.append(
                                    any(random, "\\u%04x", "\\u%04X").formatted(unit)));
            }

            assertThat(new FilterMatcher(Filter.parse("\"" + plain + "\"")).matches(record("", escaped.toString())))
                    .as("seed %d: %s", seed, escaped)
                    .isTrue();
        }
    }
}

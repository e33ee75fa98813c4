package io.chronik.schemas.json.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PatternSearchTest {
    private static final int SCALE = Integer.getInteger("test.scale", 1);

    private final Random random = new Random(1);

    @Test
    void agreesWithTheJdkOnRandomPatterns() {
        for (int i = 0; i < 3_000 * SCALE; i++) {
            String pattern = pattern(3) + pattern(2);
            PatternTree.Node tree =
                    PatternTree.parse(PatternSyntax.translate(pattern)).orElseThrow();
            Pattern expected = Pattern.compile(pattern);
            for (int j = 0; j < 10; j++) {
                String text = pieces(random.nextInt(7), "a", "b", "1", "-");
                assertThat(PatternSearch.finds(tree, text, WorkBudget.forComparing()))
                        .as("%s in '%s'", pattern, text)
                        .isEqualTo(expected.matcher(text).find());
            }
        }
    }

    @Test
    @Tag("slow")
    void anyTextIsAPatternOrIsReported() {
        int matched = 0;
        for (int i = 0; i < 10_000 * SCALE; i++) {
            SchemaPattern pattern = SchemaPattern.compile(pieces(
                    random.nextInt(8),
                    "(?=",
                    "(?<!",
                    "(",
                    ")",
                    ")",
                    "[",
                    "]",
                    "\\",
                    "\\p{",
                    "\\x",
                    "\\u",
                    "L",
                    "{",
                    "}",
                    "2",
                    ",",
                    "*",
                    "|",
                    "^",
                    "😀"));
            if (pattern.syntaxError().isPresent()) continue;
            try {
                if (pattern.matches("L2😀", WorkBudget.forValidating(4))) matched++;
            } catch (UndecidableException unsupported) {
                assertThat(unsupported).hasMessageContaining("not supported");
            }
        }
        assertThat(matched).isPositive();
    }

    private String pattern(int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 9)) {
            case 0, 1 -> single();
            case 2 -> pieces(1, "^", "$", "\\b", "\\B");
            case 3, 4 -> pattern(depth - 1) + pattern(depth - 1);
            case 5 -> "(" + pattern(depth - 1) + "|" + pattern(depth - 1) + ")";
            // The JDK ends a loop early after an empty iteration, so each one here reads a character.
            case 6 ->
                "(?:" + pattern(depth - 1) + single() + ")" + pieces(1, "*", "+", "?", "{2}", "{1,2}", "{2,}", "*?");
            case 7 -> pieces(1, "(?=", "(?!") + pattern(depth - 1) + ")";
            default -> pieces(1, "(?<=", "(?<!") + single() + pieces(1, "", "a", "b?") + ")";
        };
    }

    private String single() {
        return pieces(1, "a", "b", ".", "\\d", "[^a]", "[a\\-]");
    }

    private String pieces(int count, String... choices) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < count; i++) text.append(List.of(choices).get(random.nextInt(choices.length)));
        return text.toString();
    }
}

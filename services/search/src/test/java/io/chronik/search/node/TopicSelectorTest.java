package io.chronik.search.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TopicSelectorTest {
    @Test
    void patternsMatchLikeRegularExpressions() {
        Random random = new Random(1);
        for (int i = 0; i < 5_000 * Integer.getInteger("test.scale", 1); i++) {
            String pattern = text(random, "ab.*");
            String name = text(random, "ab.");
            assertThat(TopicSelector.matches(pattern, name))
                    .as("%s on %s", pattern, name)
                    .isEqualTo(name.matches(pattern.replace(".", "\\.").replace("*", ".*")));
        }
    }

    private static String text(Random random, String alphabet) {
        return random.ints(random.nextInt(6), 0, alphabet.length())
                .mapToObj(i -> alphabet.substring(i, i + 1))
                .collect(Collectors.joining());
    }
}

package io.chronik.admin.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicPatternsTest {
    private static final List<String> TOPICS = List.of("order", "orders", "orders-eu", "orders.eu", "pay1", "pay22");

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "orders; orders",
                "orders.eu; orders.eu",
                "orders*; orders orders-eu orders.eu",
                "orders.*; orders orders-eu orders.eu",
                "*.eu; orders.eu",
                "pay?; pay1",
                "order|pay\\d{2,3}; order pay22",
                "order, pay*; order pay1 pay22",
                "*; order orders orders-eu orders.eu pay1 pay22"
            })
    void namesWildcardsAndRegularExpressionsMatchWholeNames(String text, String expected) {
        TopicPatterns patterns = new TopicPatterns(TopicPatterns.split(text));

        assertThat(TOPICS.stream().filter(patterns::matches)).containsExactly(expected.split(" "));
    }

    @Test
    void noPatternSelectsEverythingAndMatchesNothing() {
        TopicPatterns none = new TopicPatterns(List.of());

        assertThat(none.selects("orders")).isTrue();
        assertThat(none.matches("orders")).isFalse();
    }

    @Test
    void repetitionsThatAreNotNestedDoNotMultiply() {
        String uuid = "[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}";

        assertThat(new TopicPatterns(List.of(uuid)).matches("123e4567-e89b-12d3-a456-426614174000"))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "orders(", "((a{1000}){1000}){1000}", "(a{1000})\\Q\\E{1000}"})
    void anInvalidPatternIsRejected(String pattern) {
        assertThatThrownBy(() -> new TopicPatterns(List.of(pattern)))
                .isInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("topic pattern");
    }
}

package io.chronik.groups.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.PatternSize;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PatternSizeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "orders-.*",
                "[0-9]{4}-[0-9]{2}-[0-9]{2}",
                "[a-z]{1,30}\\.[a-z]{1,30}\\.[a-z]{1,30}",
                "(eu|us)\\.(orders|payments){1,3}\\.v[0-9]+",
                "a{,9999999}",
                "a{b}{",
                "[]{1000}[{1000}{1000}]x{1000}",
                "[[:alpha:]{1000}{1000}{1000}]",
                "\\Qa{1000}{1000}\\E",
                "\\x{1000}\\x{1000}\\p{Greek}\\",
                "(((",
                ")))"
            })
    void whatNamesTopicsIsSmall(String pattern) {
        assertThat(PatternSize.isTooLarge(pattern)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "((a{1000}){1000}){1000}",
                "(a{1000}){6}",
                "(a{100}b|c){0,100}",
                "[a-z]{9999999}",
                "(\\)a{1000}){1000,}",
                "x{1000}x{1000}x{1000}x{1000}x{1000}x{1000}"
            })
    void whatRepeatsRepetitionsIsLarge(String pattern) {
        assertThat(PatternSize.isTooLarge(pattern)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 16_000})
    void depthCountsAsSize(int depth) {
        assertThat(PatternSize.isTooLarge("(".repeat(depth) + "x" + ")".repeat(depth)))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000})
    void aLongListOfNamesIsNotTooLarge(int count) {
        assertThat(PatternSize.isTooLarge("eu.orders.of-a-customer-with-a-name|".repeat(count)))
                .isFalse();
    }
}

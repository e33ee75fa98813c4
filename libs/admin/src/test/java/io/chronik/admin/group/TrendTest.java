package io.chronik.admin.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrendTest {
    @ParameterizedTest
    @CsvSource({
        "10 20, growing",
        "100 130 110 140 120 150 160 190 170 200 180 210, growing",
        "900 800 700 600, shrinking",
        "5 40 12 33 8 45 20 38 9 47 15 30, steady",
        "7 7 7 7, steady",
        "0 0 90 0, steady",
        "0 0 0 0 9 9 9 9 9 9 9 9 9 9 9 9, steady"
    })
    void aLagThatOnlySwingsIsSteady(String lags, Trend trend) {
        assertThat(Trend.of(Stream.of(lags.split(" "))
                        .map(lag -> new GroupHistory.Lag(0, Long.parseLong(lag)))
                        .toList()))
                .contains(trend);
    }
}

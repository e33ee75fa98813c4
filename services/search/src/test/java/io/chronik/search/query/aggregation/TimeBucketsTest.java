package io.chronik.search.query.aggregation;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.search.query.request.Element;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeBucketsTest {
    /// The clocks of Havana change at midnight, those of Lord Howe by half an hour, and Apia skipped a day in 2011.
    @ParameterizedTest
    @ValueSource(strings = {"Europe/Berlin", "America/Havana", "Australia/Lord_Howe", "Pacific/Apia"})
    void bucketsHaveNoGapsAndNoOverlapsWhenTheClocksChange(String zoneName) {
        ZoneId zone = ZoneId.of(zoneName);
        for (String interval : List.of("hour", "day", "month", "7m", "90m", "12h", "2d")) {
            Instant change = Instant.parse("2011-01-01T00:00:00Z");
            for (int i = 0; i < 4; i++) {
                change = zone.getRules().nextTransition(change).getInstant();
                long start = buckets(interval, zone).start(change.toEpochMilli() - 86_400_000);
                while (start < change.toEpochMilli() + 86_400_000) {
                    long next = buckets(interval, zone).next(start);
                    for (long time : List.of(start, (start + next) / 2, next - 1))
                        assertThat(buckets(interval, zone).start(time))
                                .as("%s at %s", interval, time)
                                .isEqualTo(start);
                    start = next;
                }
            }
        }
    }

    @Test
    void hourThatOccursTwiceHasTwoBuckets() {
        long first = Instant.parse("2026-10-25T00:00:00Z").toEpochMilli();
        assertThat(buckets("hour", ZoneId.of("Europe/Berlin")).next(first)).isEqualTo(first + 3_600_000);
    }

    private static TimeBuckets buckets(String interval, ZoneId zone) {
        return new TimeBuckets(new Element("date_histogram", Map.of("interval", interval)), zone);
    }
}

package io.chronik.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.config.LogSettings.RetentionSettings;
import io.chronik.log.segment.SegmentInfo;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Retention over segments that have no files.
class RetentionPolicyTest {
    private static final long NOW_MS = 10_000;
    private static final List<Info> SEGMENTS =
            List.of(new Info(10, 100, 1_000), new Info(20, 100, 8_000), new Info(30, 100, 2_000));

    private record Info(long nextOffset, int sizeBytes, long newestMs) implements SegmentInfo {}

    @Test
    void stopsAtTheFirstSegmentThatIsYoungEnough() {
        assertThat(deletable(new RetentionSettings(true, 5_000, -1), 0, 30)).isEqualTo(1);
    }

    @Test
    void keepsAtLeastTheRetentionBytes() {
        assertThat(deletable(new RetentionSettings(true, -1, 100), 0, 30)).isEqualTo(2);
        assertThat(deletable(new RetentionSettings(true, -1, 101), 0, 30)).isEqualTo(1);
    }

    @Test
    void deletesBelowTheStartOffsetEvenWithoutRetention() {
        assertThat(deletable(new RetentionSettings(false, 0, 0), 25, 30)).isEqualTo(2);
    }

    @Test
    void neverDeletesRecordsAtOrAboveTheHighWatermark() {
        assertThat(deletable(new RetentionSettings(true, 0, 0), 0, 19)).isEqualTo(1);
    }

    @Test
    void aLostSegmentBelowTheStartOffsetDoesNotStopRetention() {
        var policy = new RetentionPolicy(new RetentionSettings(true, 0, -1), 10, 20, NOW_MS);

        assertThat(policy.deletable(List.of(new Info(10, 0, 0), new Info(20, 100, 0), new Info(20, 0, 0))))
                .isEqualTo(2);
    }

    private static int deletable(RetentionSettings settings, long startOffset, long highWatermark) {
        return new RetentionPolicy(settings, startOffset, highWatermark, NOW_MS).deletable(SEGMENTS);
    }
}

package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class CommitSpacingTest {
    private static final long MS = 1_000_000;
    private static final int RECORD_BYTES = 1024;

    private long nowNs;
    private long waitedNs;
    private final CommitSpacing spacing = new CommitSpacing(() -> waitedNs);

    /// Ten records arrive in each millisecond, whenever they are acknowledged.
    private static long atFixedRate(long sinceLastNs) {
        return sinceLastNs / (MS / 10);
    }

    /// Commits for a minute on a disk that takes 1 ms, and returns the mean time between two commits. The number of
    /// logs in a commit, and the wait for a CPU, depend on the time since the last one.
    private double meanMs(LongUnaryOperator logs, int bytesPerLog, LongUnaryOperator cpuWaitNs) {
        long beginNs = nowNs;
        int commits = 0;
        for (; nowNs - beginNs < 60_000 * MS; commits++) {
            long sinceLastNs = Math.max(MS, spacing.spacingNs());
            nowNs += sinceLastNs;
            waitedNs += cpuWaitNs.applyAsLong(sinceLastNs);
            int count = (int) logs.applyAsLong(sinceLastNs);
            spacing.onCommit(count, (long) count * bytesPerLog, nowNs);
        }
        return (double) (nowNs - beginNs) / MS / commits;
    }

    @Test
    void smallCommitsAreCombinedOnlyWhileTheCpusAreShort() {
        assertThat(meanMs(CommitSpacingTest::atFixedRate, RECORD_BYTES, _ -> 0)).isEqualTo(1);
        assertThat(meanMs(CommitSpacingTest::atFixedRate, RECORD_BYTES, _ -> MS / 5))
                .isBetween(3.0, 4.0);
        assertThat(meanMs(CommitSpacingTest::atFixedRate, RECORD_BYTES, _ -> 0)).isLessThan(1.2);
        assertThat(spacing.spacingNs()).isZero();
    }

    @Test
    void theSpacingGrowsOnceIfTheCpusStayShort() {
        assertThat(meanMs(CommitSpacingTest::atFixedRate, RECORD_BYTES, sinceLastNs -> sinceLastNs / 5))
                .isBetween(5.0, 8.0);
    }

    @Test
    void producersThatWaitForTheirAcknowledgementsAreSoonLeftAlone() {
        assertThat(meanMs(_ -> 8, RECORD_BYTES, _ -> MS / 5)).isLessThan(1.06);
        assertThat(meanMs(_ -> 8, RECORD_BYTES, _ -> MS / 5)).isLessThan(1.02);
    }

    @Test
    void fullBatchesAndSingleLogsNeverWait() {
        assertThat(meanMs(CommitSpacingTest::atFixedRate, 16 << 10, _ -> MS / 5))
                .isEqualTo(1);
        assertThat(meanMs(_ -> 1, RECORD_BYTES, _ -> MS / 5)).isEqualTo(1);
    }
}

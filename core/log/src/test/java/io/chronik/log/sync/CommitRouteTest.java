package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitRouteTest {
    private static final int LOGS = 16;
    private static final int BYTES = 640 << 10;

    private final CommitRoute policy = new CommitRoute();
    private long nowNs;

    /// Commits for five minutes, and returns the share of that time in which they bypassed the journal. Larger
    /// ones than `BYTES` usually do.
    private double run(int commitBytes, double journaledMs, double onceMs, double idleMs) {
        long beginNs = nowNs;
        long onceNs = 0;
        while (nowNs - beginNs < 300e9) {
            boolean isOnce =
                    !policy.prefersJournal() && (commitBytes > BYTES || policy.bypassesJournal(LOGS, commitBytes));
            long durationNs = (long) ((isOnce ? onceMs : journaledMs) * 1e6);
            long cycleNs = durationNs + (long) (idleMs * 1e6);
            nowNs += cycleNs;
            if (isOnce) onceNs += cycleNs;
            policy.onCommit(LOGS, commitBytes, !isOnce, durationNs, nowNs);
        }
        return (double) onceNs / (nowNs - beginNs);
    }

    @Test
    void aDiskThatLimitsBandwidthIsWrittenOnce() {
        assertThat(run(BYTES, 10, 5.5, 0)).isGreaterThan(0.97);
    }

    @Test
    void aDiskThatLimitsIopsKeepsTheJournal() {
        assertThat(run(BYTES, 12, 38, 0)).isStrictlyBetween(0.0, 0.04);
    }

    @Test
    void aDiskThatLimitsIopsAlsoJournalsLargeCommits() {
        assertThat(run(2 * BYTES, 22, 40, 0)).isLessThan(0.03);
    }

    @Test
    void largeCommitsOfAFastDiskNeverTryTheJournal() {
        assertThat(run(2 * BYTES, 6, 4, 0)).isEqualTo(1);
    }

    @Test
    void nothingIsTriedOnAFastDiskOrAnIdleOneOrWithSmallCommits() {
        assertThat(run(BYTES, 0.6, 0.4, 0)).isZero();
        assertThat(run(BYTES, 5, 3, 50)).isZero();
        assertThat(run(LOGS << 10, 10, 5, 0)).isZero();
    }

    @Test
    void theJournalReturnsWhenTheLoadFalls() {
        var _ = run(BYTES, 10, 5.5, 0);

        assertThat(run(BYTES, 2, 5.5, 50)).isLessThan(0.01);
    }
}

package io.chronik.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// A reader that reads whenever it may, and a producer, on a volume that queues what exceeds its bandwidth.
class DiskPacerTest {
    private static final int PIECE_BYTES = 256 << 10;
    private static final int SECONDS = 120;
    private static final double BURST_NS = 50e6;

    private long nowNs;
    private long readBytes;
    private double dueNs;
    private boolean isJournaled = true;

    /// What the node writes at once every two seconds, besides its commits.
    private long burstBytes;

    private Runnable whileCounting = () -> {};
    private final DiskPacer pacer = new DiskPacer(this::countReadBytes, () -> nowNs);

    private record Outcome(double readMibPerSecond, double queuedShare) {}

    private long countReadBytes() {
        whileCounting.run();
        return readBytes;
    }

    /// Returns when the request ends.
    private long request(long bytes, long latencyNs, int mibPerSecond) {
        dueNs = Math.max(dueNs, nowNs - BURST_NS) + bytes * 1e9 / (mibPerSecond << 20);
        return Math.max(nowNs + latencyNs, (long) dueNs);
    }

    private Outcome run(long latencyNs, int mibPerSecond, int writtenMibPerSecond) {
        long commitBytes = 0;
        long readAtNs = 0;
        long commitBeginNs = 0;
        long commitEndNs = latencyNs;
        long queuedNs = 0;
        long burstAtNs = 0;
        while (nowNs < SECONDS * 1e9) {
            nowNs = Math.min(readAtNs, commitEndNs);
            if (nowNs >= burstAtNs) {
                request(burstBytes, latencyNs, mibPerSecond);
                burstAtNs += 2_000_000_000L;
            }
            if (nowNs == commitEndNs) {
                pacer.onCommit(commitBytes, isJournaled, nowNs - commitBeginNs, nowNs);
                if (nowNs - commitBeginNs > 3 * latencyNs) queuedNs += nowNs - commitBeginNs;
                commitBytes = (long) ((nowNs - commitBeginNs) / 1e9 * (writtenMibPerSecond << 20));
                commitBeginNs = nowNs;
                commitEndNs = request(commitBytes, latencyNs, mibPerSecond);
            } else {
                long waitMs = pacer.waitMs(0);
                if (waitMs > 0) readAtNs = nowNs + waitMs * 1_000_000;
                else {
                    readBytes += PIECE_BYTES;
                    // It keeps 20 ms of requests in flight.
                    readAtNs = Math.max(nowNs + 100_000, request(PIECE_BYTES, latencyNs, mibPerSecond) - 20_000_000);
                }
            }
        }
        return new Outcome((double) (readBytes >> 20) / SECONDS, (double) queuedNs / nowNs);
    }

    @Test
    void readsTakeMostOfWhatCommitsLeaveAndRarelyDelayThem() {
        Outcome outcome = run(1_000_000, 125, 20);

        assertThat(outcome.readMibPerSecond).isGreaterThan(80);
        assertThat(outcome.queuedShare).isLessThan(0.01);
    }

    @Test
    void commitsThatBypassTheJournalHavePriorityToo() {
        isJournaled = false;

        assertThat(run(2_000_000, 125, 20).queuedShare).isLessThan(0.03);
    }

    @Test
    void burstsOfWritesDoNotDriveReadsDownToTheMinimum() {
        burstBytes = 16 << 20;

        assertThat(run(1_000_000, 125, 10).readMibPerSecond).isGreaterThan(45);
    }

    @Test
    void aReaderOfCachedBytesDoesNotWaitForTheOthers() {
        pacer.onCommit(1_000, isJournaled, 1_000_000, nowNs);

        assertThat(pacer.waitMs(4 << 20)).isGreaterThan(100);
        assertThat(pacer.waitMs(0)).isZero();
    }

    @Test
    void readsKeepUpWithTheWritesEvenIfThatDelaysThem() {
        assertThat(run(1_000_000, 100, 48).readMibPerSecond).isGreaterThan(48);
    }

    @Test
    void aCommitDoesNotWaitForAReaderThatCountsItsBytes() {
        pacer.onCommit(1_000, isJournaled, 1_000_000, nowNs);
        CompletableFuture<Boolean> isPacing = new CompletableFuture<>();
        whileCounting = () -> {
            Thread.ofPlatform().start(() -> {
                pacer.onCommit(1_000, isJournaled, 1_000_000, nowNs);
                isPacing.complete(pacer.isPacing());
            });
            var _ = isPacing.orTimeout(10, TimeUnit.SECONDS).join();
        };

        pacer.awaitTurn(0);

        assertThat(isPacing).isCompletedWithValue(true);
    }

    @Test
    void nothingWaitsOnAFastDiskOrWithoutCommits() {
        pacer.onCommit(1_000, isJournaled, 1_000_000, nowNs);
        assertThat(pacer.isPacing()).isTrue();
        nowNs += 2_000_000_000L;
        assertThat(pacer.isPacing()).isFalse();

        pacer.onCommit(1_000, isJournaled, 100_000, nowNs);
        assertThat(pacer.isPacing()).as("after a single fast commit").isTrue();
        pacer.onCommit(1_000, isJournaled, 100_000, nowNs);

        assertThat(pacer.isPacing()).isFalse();
    }
}

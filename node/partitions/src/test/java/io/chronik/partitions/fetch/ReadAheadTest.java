package io.chronik.partitions.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.Lanes;
import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogSlice;
import io.chronik.net.response.SliceRecords;
import io.chronik.replication.Assignment;
import io.chronik.replication.PartitionView;
import io.chronik.replication.RemotePart;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReadAheadTest {
    private static final int MAX_BYTES = 200_000;
    private static final int END = 4;
    private static final FetchTerms.Client CLIENT =
            new FetchTerms.Client(IsolationLevel.READ_UNCOMMITTED, "", true, false, "");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
    private final Lanes lanes = new Lanes((_, _) -> {});
    private final SessionPartition source = new SessionPartition(
            new SessionTopic("orders", Uuid.ZERO_UUID, false), target(0), new SessionChanges(lanes.lane("timers")));
    private final PartitionView view = filled(logs);
    private long nowMs;

    @AfterEach
    void close() {
        lanes.close();
    }

    private static FetchTarget target(long offset) {
        return new FetchTarget(0, offset, MAX_BYTES, -1, -1);
    }

    /// A fetch has room for one of these batches.
    private static PartitionView filled(TestLogs logs) {
        PartitionLog log = logs.open(LogSettings.defaults());
        for (int i = 0; i < END; i++)
            log.appendAsLeader(Batches.of(1, "x".repeat(150_000)), 1, PartitionLog.Origin.CLIENT, 1);
        return new PartitionView(
                Assignment.NONE,
                PartitionView.Role.LEADING,
                END,
                log.lastStableOffset(END),
                true,
                log.view(),
                RemotePart.NONE,
                false,
                LogStart.confirmed(0),
                Optional.empty(),
                Optional.empty());
    }

    /// Sends the offsets 0 and 1, and returns the read-ahead of offset 2.
    private ReadAhead afterTwoFetches() {
        assertThat(send(0).take(view, 1, END, MAX_BYTES, true)).isNull();
        return send(1);
    }

    private ReadAhead send(long offset) {
        try (LogSlice slice = view.log().read(offset, END, MAX_BYTES, true)) {
            var sent = new FetchedPartition(
                    source, target(offset), new PartitionData().setRecords(new SliceRecords(slice)), view);
            ReadAhead ahead =
                    ReadAhead.after(List.of(sent), true, CLIENT, () -> nowMs).getFirst();
            ahead.load();
            return ahead;
        }
    }

    @Test
    void itsCheckStandsForOneRead() {
        ReadAhead ahead = afterTwoFetches();

        assertThat(ahead.take(view, 2, END, END * MAX_BYTES, true))
                .returns(2L, LogSlice::baseOffset)
                .returns((int) view.log().sizeBytes() / END, LogSlice::sizeBytes);
        assertThat(ahead.take(view, 2, END, MAX_BYTES, true)).isNull();
    }

    @Test
    void itsCheckExpires() {
        ReadAhead ahead = afterTwoFetches();

        nowMs += 101;

        assertThat(ahead.take(view, 2, END, MAX_BYTES, true)).isNull();
    }

    @Test
    void itsCheckStandsForNoOtherOffset() {
        assertThat(afterTwoFetches().take(view, 3, END, MAX_BYTES, true)).isNull();
    }

    @Test
    void theEventLoopTakesOnlyAWholeRangeAndOnlyOnce() {
        ReadAhead ahead = afterTwoFetches();

        assertThat(ahead.takeOnLoop(view, 2, END, 1_000)).isNull();
        assertThat(ahead.takeOnLoop(view, 2, END, MAX_BYTES))
                .returns(2L, LogSlice::baseOffset)
                .returns(3L, LogSlice::endOffset);
        assertThat(ahead.takeOnLoop(view, 2, END, MAX_BYTES)).isNull();
    }

    @Test
    void theEventLoopTakesNothingThatWasOnlyLoaded() {
        assertThat(send(0).takeOnLoop(view, 1, END, MAX_BYTES)).isNull();
    }

    @Test
    void theEventLoopTakesNoExpiredCheck() {
        ReadAhead ahead = afterTwoFetches();

        nowMs += 101;

        assertThat(ahead.takeOnLoop(view, 2, END, MAX_BYTES)).isNull();
    }

    @Test
    void itsCheckStandsForNoTopicThatWasCreatedAgain() {
        PartitionView created = filled(new TestLogs(new SimulatedDisk(), Path.of("/data")));
        ReadAhead ahead = afterTwoFetches();

        assertThat(ahead.takeOnLoop(created, 2, END, MAX_BYTES)).isNull();
        assertThat(ahead.take(created, 2, END, MAX_BYTES, true)).isNull();
    }

    @Test
    void itFindsDamage() {
        disk.corrupt(logs.segment(0), 400_000, 1);

        assertThat(afterTwoFetches().take(view, 2, END, MAX_BYTES, true)).isNull();
        assertThat(view.log().damagedFromOffset()).isEqualTo(2);
    }

    @Test
    void itsCheckStandsForNoFetchWithoutRoom() {
        assertThat(afterTwoFetches().take(view, 2, END, 1_000, false)).isNull();
    }
}

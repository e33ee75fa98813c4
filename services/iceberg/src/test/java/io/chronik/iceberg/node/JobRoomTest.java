package io.chronik.iceberg.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.StoreCall;
import io.chronik.iceberg.state.Progress;
import io.chronik.iceberg.state.RowDecoding;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableState;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.Writer;
import io.chronik.protocol.Failure;
import io.chronik.sql.process.TemporaryRoom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class JobRoomTest {
    private static final long MIB = 1 << 20;

    @Test
    void theSmallestJobsFitBesideTheInternalTopicsOnADiskThatProducersHaveFilled() {
        var space = new DiskSpace(() -> new DiskSpace.Usage(8 * MIB, 256 * MIB));
        var room = new TemporaryRoom(space);
        var job = new Job.InspectFile(new TableKeys("s3://bucket", "t", ""), "file");
        assertThat(space.roomBytes(Writer.RECORDS)).isZero();

        try (var first = new JobRoom(room, job);
                var second = new JobRoom(room, job)) {
            assertThat(first.sizeBytes() + second.sizeBytes()).isEqualTo(space.roomBytes(Writer.INTERNAL));
            assertThatThrownBy(() -> new JobRoom(room, job)).hasMessageContaining("waits for 2 MiB more");
        }
    }

    @Test
    void theLargestFileOfATableIsRewrittenOnADiskThatProducersHaveFilled() {
        var space = new DiskSpace(() -> new DiskSpace.Usage(26 * MIB, 320 * MIB));
        var room = new TemporaryRoom(space);
        space.keepForTables(JobRoom.maxBytes(room));
        assertThat(space.roomBytes(Writer.RECORDS)).isZero();

        try (var job = new JobRoom(room, new Job.InspectFile(new TableKeys("s3://bucket", "t", ""), "file"))) {
            job.onCall(new StoreCall.Download("key", "file", 5 * MIB));

            assertThat(space.claimedBytes()).isEqualTo(15 * MIB);
        }
    }

    @Test
    void cachedKeysGrowIntoTheWorkingRoomButNotIntoTheReserve() {
        var freeBytes = new AtomicLong(26 * MIB);
        var space = new DiskSpace(() -> new DiskSpace.Usage(freeBytes.get(), 320 * MIB));
        var room = new TemporaryRoom(space);
        space.keepForTables(JobRoom.maxBytes(room));

        assertThatThrownBy(() -> {
                    while (true)
                        try (var job = new JobRoom(room, appendToLatest())) {
                            freeBytes.addAndGet(-job.sizeBytes());
                        }
                })
                .hasMessageContaining("writing Iceberg tables waits");

        long reserveBytes = space.limits().reserveBytes();
        assertThat(freeBytes.get()).isBetween(reserveBytes, reserveBytes + room.urgentBytes());
    }

    private static Job appendToLatest() {
        return new Job.OnTable(
                new TableKeys("s3://bucket", "t", ""),
                new TableState.Source("t", Uuid.ONE_UUID, TableSettings.LATEST, ""),
                new TableSettings("t", TableSettings.LATEST, 1, -1, Optional.empty(), MIB, Optional.empty(), ""),
                Optional.empty(),
                Optional.empty(),
                0,
                true,
                new Job.Append(List.of(), Progress.NONE, Progress.NONE, RowDecoding.NONE, false));
    }

    @Test
    void aDownloadThatDoesNotFitWaitsAndLeavesNoClaim() {
        var space = new DiskSpace(() -> new DiskSpace.Usage(50 * MIB, 320 * MIB));
        var job = new Job.InspectFile(new TableKeys("s3://bucket", "t", ""), "file");

        try (var room = new JobRoom(new TemporaryRoom(space), job)) {
            room.onCall(new StoreCall.Download("key", "file", 10 * MIB));
            assertThat(space.roomBytes(Writer.BACKGROUND)).isZero();
            assertThatThrownBy(() -> room.onCall(new StoreCall.Download("key", "file", 11 * MIB)))
                    .isInstanceOf(Failure.class)
                    .hasMessage("rewriting a file of an Iceberg table waits for 3 MiB more free disk space");
        }

        assertThat(space.roomBytes(Writer.BACKGROUND)).isEqualTo(30 * MIB);
    }
}

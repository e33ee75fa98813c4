package io.chronik.iceberg.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.StoreCall;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.Writer;
import io.chronik.protocol.Failure;
import io.chronik.sql.process.TemporaryRoom;
import org.junit.jupiter.api.Test;

class JobRoomTest {
    private static final long MIB = 1 << 20;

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

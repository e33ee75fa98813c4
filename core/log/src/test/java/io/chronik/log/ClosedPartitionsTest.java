package io.chronik.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.checkpoint.HighWatermarks;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClosedPartitionsTest {
    private static final Path DATA = Path.of("/data");

    private final SimulatedDisk disk = new SimulatedDisk();

    /// A log that is still closing deletes its temporary files. A size of 0 would count its replica as lost.
    @Test
    void aFileThatDisappearsWhileAPartitionIsMeasuredDoesNotHideTheOthers() throws IOException {
        // Given
        TestLogs logs = new TestLogs(disk, DATA);
        try (PartitionLog log = logs.open(LogSettings.defaults())) {
            log.mirror().append(ByteBuffer.allocate(0), 1, 0, 0);
        }

        // When
        long sizeBytes = sizeOn(listingAVanishedFile());

        // Then
        assertThat(sizeBytes).isPositive().isEqualTo(sizeOn(disk));
    }

    private long sizeOn(Disk measured) throws IOException {
        return new ClosedPartitions(new TestLogs(measured, DATA).services(), HighWatermarks.open(disk, DATA))
                .sizeBytes(TestLogs.ID.topicId(), TestLogs.ID.partition());
    }

    private Disk listingAVanishedFile() {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (_, method, arguments) -> {
                    if (method.getName().equals("list")) {
                        List<String> names = new ArrayList<>(disk.list((Path) arguments[0]));
                        names.add("vanished.tmp");
                        return names;
                    }
                    try {
                        return method.invoke(disk, arguments);
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
    }
}

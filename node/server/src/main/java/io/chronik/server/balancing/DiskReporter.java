package io.chronik.server.balancing;

import io.chronik.log.LogStore;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.space.DiskSpace;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.controller.balancing.DiskReport;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.SweepPace;
import io.chronik.quorum.controller.DiskReportField;
import io.chronik.quorum.membership.ControllerSession;
import io.chronik.replication.ReadOnlyReplica;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Measures this node's disk and replicas, and attaches the result to its next heartbeat. Blocks on the file system.
///
/// The trash counts as free space: it yields when the disk fills, so it is no reason to move replicas.
final class DiskReporter {
    private static final Logger LOG = LoggerFactory.getLogger(DiskReporter.class);
    private static final int STEPS_PER_DISK = 1_000;
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private final LogStore store;
    private final PartitionRegistry replicas;
    private final ControllerSession session;
    private final LongSupplier trashBytes;
    private final String fileSystem;
    private final SweepPace pace = new SweepPace(DiskReport.MAX_LISTED);
    private final BooleanSupplier hasChanged;
    private @Nullable DiskReport last;
    private int count;

    DiskReporter(
            Path directory,
            LogStore store,
            PartitionRegistry replicas,
            ControllerSession session,
            LongSupplier trashBytes) {
        this.store = store;
        this.replicas = replicas;
        this.session = session;
        this.hasChanged = replicas.anyChange();
        this.trashBytes = trashBytes;
        this.fileSystem =
                fileSystemOf(directory).orElseGet(() -> store.directoryId().toString());
    }

    /// A node with many replicas measures them less often, and reports in between only if its free space changes.
    void report() {
        try {
            DiskSpace.Usage usage = store.space().usage();
            DiskReport sizes = last;
            if (pace.isDue(replicas.allReadOnly().size()) || sizes == null) sizes = measureReplicas();
            else if (Math.abs(usage.usableBytes() - sizes.usableBytes()) < usage.totalBytes() / STEPS_PER_DISK) return;
            last = new DiskReport(
                    fileSystem, usage.totalBytes(), usage.usableBytes(), sizes.largest(), sizes.otherBytes());
            session.attach(DiskReportField.of(last.withReclaimable(trashBytes.getAsLong())));
        } catch (LogFailure failure) {
            LOG.atDebug().setCause(failure).log("could not measure the disk; will retry");
        }
    }

    private DiskReport measureReplicas() {
        if (!hasChanged.getAsBoolean()
                && last != null
                && count == replicas.allReadOnly().size()) return last;
        Map<PartitionKey, Long> sizes = new HashMap<>();
        count = 0;
        for (ReadOnlyReplica partition : replicas.allReadOnly()) {
            long sizeBytes = partition.view().log().sizeBytes();
            if (sizeBytes > 0)
                sizes.put(
                        new PartitionKey(
                                partition.id().topicId(), partition.id().partition()),
                        sizeBytes);
            count++;
        }
        return DiskReport.of(fileSystem, 0, 0, sizes, count);
    }

    /// The machine and the device. Containers on one host have the same boot id, but different host names.
    private static Optional<String> fileSystemOf(Path directory) {
        try {
            String machine = Files.isReadable(BOOT_ID)
                    ? Files.readString(BOOT_ID).strip()
                    : InetAddress.getLocalHost().getHostName();
            return Optional.of(machine + "/" + Files.getAttribute(directory, "unix:dev"));
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }
}

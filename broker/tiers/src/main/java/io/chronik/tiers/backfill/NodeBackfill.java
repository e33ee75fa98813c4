package io.chronik.tiers.backfill;

import io.chronik.base.Lane;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceUse;
import io.chronik.log.space.Writer;
import io.chronik.metadata.MetadataVersions;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaLoading;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.ServingContext;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.store.Stores;
import io.chronik.tiers.store.TierPart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a [PartitionBackfill] for each replica of this node that needs one, one after the other on a virtual thread.
/// It looks for them every `remote.log.manager.task.interval.ms`. Thread-safe.
public final class NodeBackfill implements TierPart {
    private static final Logger LOG = LoggerFactory.getLogger(NodeBackfill.class);
    private static final String DISK_PERCENT = "chronik.storage.disk.percent";

    private final ClusterContext cluster;
    private final CopyReader reader;
    private final Lane timers;
    private volatile Optional<String> problem = Optional.empty();
    private volatile boolean closed;

    public NodeBackfill(ClusterContext cluster, Stores stores) {
        this.cluster = cluster;
        this.reader = new CopyReader(stores);
        this.timers = cluster.node().lanes().lane("backfill");
    }

    @Override
    public void onServing(ServingContext serving) {
        timers.execute(this::schedule);
    }

    /// The problem of the last round. It names no topic.
    public Optional<String> problem() {
        return problem;
    }

    /// The thread is not interrupted, because that would close the file that it is writing.
    @Override
    public void close() {
        closed = true;
    }

    private void schedule() {
        if (!closed)
            timers.after(
                    cluster.node().config().settings().longNumber("remote.log.manager.task.interval.ms"), this::look);
    }

    private void look() {
        List<ReplicaLoading> due = cluster.replicas().allReadOnly().stream()
                .filter(replica -> PartitionBackfill.isDue(replica.view()))
                .flatMap(replica -> cluster.replicas().loading(replica.id()).stream())
                .toList();
        // A leader of an earlier release would stop serving the copy without asking its followers.
        if (due.isEmpty() || MetadataVersions.finalized(cluster.metadata().image()) < MetadataVersions.BACKFILL) {
            problem = Optional.empty();
            schedule();
        } else Thread.ofVirtual().name("chronik-backfill").start(() -> run(due));
    }

    private void run(List<ReplicaLoading> due) {
        List<String> causes = new ArrayList<>();
        for (ReplicaLoading partition : due) {
            BooleanSupplier isWanted = () -> !closed && partition.view().role() != PartitionView.Role.IDLE;
            try {
                new PartitionBackfill(partition, reader, isWanted).run(this::requireRoom);
            } catch (IOException | RuntimeException failure) {
                if (!isWanted.getAsBoolean()) continue;
                causes.add(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
                if (problem.isEmpty())
                    LOG.atWarn()
                            .addKeyValue("partition", partition.id())
                            .addKeyValue("cause", causes.getLast())
                            .log("cannot download restored records; they are still read from the object store");
            }
        }
        problem = causes.stream()
                .findFirst()
                .map(cause -> "The restored records of " + causes.size()
                        + " untiered partitions cannot return to this node's disk. To leave them in the object store, set"
                        + " remote.storage.enable=true on their topics. The cause: " + cause);
        timers.execute(this::schedule);
    }

    /// On a disk that is fuller than the limit for other reasons, logs of 1 % of the free space do no harm.
    private void requireRoom(long sizeBytes) throws IOException {
        long logBytes = cluster.replicas().allReadOnly().stream()
                .mapToLong(each -> each.view().log().sizeBytes())
                .sum();
        DiskSpace space = cluster.replicas().space();
        boolean isHarmless = logBytes + sizeBytes <= space.roomBytes(Writer.BACKGROUND) / 100;
        long roomBytes = space.usage().usableBytes() - space.relief().minFreeBytes(SpaceUse.UPLOADED, space.limits());
        if (!isHarmless && sizeBytes > roomBytes)
            throw new IOException(sizeBytes + " bytes would fill the disk beyond " + DISK_PERCENT + "; they need "
                    + DiskSpace.text(sizeBytes - roomBytes) + " more free space");
    }
}

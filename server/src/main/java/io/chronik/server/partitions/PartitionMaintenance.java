package io.chronik.server.partitions;

import io.chronik.base.MemoryPool;
import io.chronik.log.LogStore;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.disk.LogFailure;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What is done with all replicas from time to time, on the calling thread: a background one.
public final class PartitionMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionMaintenance.class);

    /// Longer than the Java client and librdkafka retry a batch by default.
    private static final long IDLE_PRODUCER_MS = 300_000;
    private static final double NEARLY_FULL = 0.75;

    private final LogStore store;
    private final Collection<Partition> partitions;
    private final MemoryPool producers;

    /// `partitions`: a view of those that are open.
    PartitionMaintenance(LogStore store, Collection<Partition> partitions, MemoryPool producers) {
        this.producers = producers;
        this.store = store;
        this.partitions = partitions;
    }

    /// Looks for followers that are behind for too long.
    public void checkIsrs() {
        for (Partition partition : partitions) {
            PartitionView view = partition.view();
            if (view.leading() && view.assignment().replicas().size() > 1) {
                partition.lane().execute(partition::checkIsr);
            }
        }
    }

    /// When producer state nears its memory limit, drops that of idle producers to make room for new ones.
    public void forgetIdleProducers() {
        if (producers.usedBytes() <= producers.limit().bytes() * NEARLY_FULL) return;
        for (Partition partition : partitions)
            partition.lane().execute(() -> partition.forgetProducersIdleFor(IDLE_PRODUCER_MS));
    }

    /// Looks for transactions that nobody will end.
    public void logLateTransactions(LateTransactions transactions) {
        transactions.tell(partitions);
    }

    /// Keeps what is known to be committed for the next start.
    public void writeHighWatermarks() {
        for (Partition partition : partitions) {
            store.noteHighWatermark(partition.id(), partition.view().highWatermark());
        }
        store.writeHighWatermarks();
    }

    /// Applies retention to every partition. The log tells what it
    /// deletes.
    public void deleteOldSegments() {
        for (Partition partition : partitions) {
            onLane(partition, "retention failed; it is tried again", partition::deleteOldSegments);
        }
    }

    /// Compacts what is due, one partition after the other.
    public void compact() {
        for (Partition partition : partitions) {
            CompletableFuture<Optional<Compaction>> prepared = new CompletableFuture<>();
            onLane(partition, "compaction could not begin", () -> prepared.complete(partition.prepareCompaction()));
            partition.lane().execute(() -> prepared.complete(Optional.empty())); // Counts only if nothing came before.
            prepared.join().ifPresent(compaction -> compact(partition, compaction));
        }
    }

    private static void compact(Partition partition, Compaction compaction) {
        compaction.run();
        onLane(partition, "compaction failed", () -> partition.completeCompaction(compaction));
    }

    /// What the disk refuses here is told and left for the next time: it is no reason to stop the node, as an event
    /// that fails would be.
    static void onLane(Partition partition, String whenRefused, Runnable event) {
        partition.lane().execute(() -> {
            try {
                event.run();
            } catch (LogFailure failure) {
                LOG.atError()
                        .setCause(failure)
                        .addKeyValue("partition", partition.id())
                        .log(whenRefused);
            }
        });
    }
}

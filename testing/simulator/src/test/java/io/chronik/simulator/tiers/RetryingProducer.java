package io.chronik.simulator.tiers;

import static io.chronik.simulator.oracle.Oracle.check;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.replication.Partition;
import io.chronik.replication.append.Acks;
import io.chronik.replication.append.AppendOutcome;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Replica;
import io.chronik.simulator.environment.SeededRandom;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// An idempotent producer that sends one batch again and again, long after it has left the local logs.
final class RetryingProducer {
    /// Above the ids of the other idempotent producers, and below those that the controller allocates.
    private static final long PRODUCER_ID = 500;

    private static final int TIMEOUT_MS = 200;
    private static final long UNKNOWN = -1;

    private final Cluster cluster;
    private final SeededRandom chance;
    private final int index;
    private final PartitionModel model;
    private final Set<Situation> situations;

    private long offset = UNKNOWN;
    private boolean stopped;

    RetryingProducer(Cluster cluster, SeededRandom chance, int index, PartitionModel model, Set<Situation> situations) {
        this.cluster = cluster;
        this.chance = chance;
        this.index = index;
        this.model = model;
        this.situations = situations;
    }

    void start() {
        cluster.time().afterMs(chance.between(10, 150), () -> {
            if (stopped) return;
            cluster.replicas(index).forEach(this::sendTo);
            start();
        });
    }

    void stop() {
        stopped = true;
    }

    private void sendTo(Replica replica) {
        Partition partition = replica.partition();

        if (!partition.view().leading()) return;
        partition.lane().execute(() -> {
            if (model.isUnclean()) appendOnce(partition);
            if (model.isUnclean() || isForgettable()) return;
            byte[] key = cluster.has(Feature.COMPACTION) ? new byte[1] : null;
            MemoryRecords batch = MemoryRecords.withIdempotentRecords(
                    Compression.NONE, PRODUCER_ID, (short) 0, 0, new SimpleRecord(1, key, "retried".getBytes(UTF_8)));
            partition.append(batch, Acks.ALL, TIMEOUT_MS, outcome -> {
                if (!(outcome instanceof AppendOutcome.Committed committed) || model.isUnclean()) return;
                if (offset == UNKNOWN) offset = committed.baseOffset();
                check(
                        committed.baseOffset() == offset,
                        "S7: %s writes the batch at %d again at %d",
                        replica,
                        offset,
                        committed.baseOffset());
                if (model.hasSkipped(replica, offset)) situations.add(Situation.RETRY_AFTER_TAIL_COPY);
            });
        });
    }

    /// Keeps the log growing while the other producers are stuck on the sequence numbers that were lost.
    private void appendOnce(Partition partition) {
        SimpleRecord record = new SimpleRecord(cluster.time().nowMs(), new byte[chance.below(400)]);
        partition.append(MemoryRecords.withRecords(Compression.NONE, record), Acks.ALL, TIMEOUT_MS, _ -> {});
    }

    /// As in an untiered log, a replica need not know a producer whose records are below the log start offset.
    private boolean isForgettable() {
        long releasedEndOffset = model.releasedEndOffset(cluster.time().nowMs());
        for (Twin.Entry entry : model.twin().from(0)) {
            if (entry.producerId() == PRODUCER_ID) return entry.baseOffset() < releasedEndOffset;
        }
        return false;
    }
}

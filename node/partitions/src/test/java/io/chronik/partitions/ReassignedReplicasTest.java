package io.chronik.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.replication.Partition;
import io.chronik.replication.append.Acks;
import io.chronik.replication.append.AppendOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A replica that is removed from the node and added again, while the workers lag behind the metadata.
class ReassignedReplicasTest extends OneRegistry {
    private final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();

    ReassignedReplicasTest(@TempDir Path dataDir) {
        super(dataDir);
        workers = waiting::add;
    }

    @Test
    void aReplicaIsNotOpenedAgainBeforeItsFilesAreDeleted() throws InterruptedException {
        // Given two steps that open the replica, of which only the first has run
        var state = new PartitionImage(List.of(SELF), List.of(SELF), SELF, 0, 0);
        publishWithoutWaiting(new Command.CreateTopic("orders", ORDERS.topicId(), List.of(state), new TreeMap<>()));
        CompletableFuture<Void> opened = registry.settled();
        assign(List.of(SELF), 1);
        workUntil(opened);
        append();

        // When
        assign(List.of(2), 2);
        assign(List.of(2, SELF), 3);
        workUntil(registry.settled());

        // Then the replica does not claim the deleted record
        assertThat(directory).doesNotExist();
        assertThat(view(ORDERS).log().endOffset()).isZero();
    }

    /// The first of `replicas` leads.
    private void assign(List<Integer> replicas, int epoch) {
        var state = new PartitionImage(replicas, replicas.subList(0, 1), replicas.getFirst(), epoch, epoch);
        publishWithoutWaiting(new Command.AssignPartition(ORDERS.topicId(), 0, state));
    }

    private void workUntil(CompletableFuture<Void> done) throws InterruptedException {
        while (!done.isDone()) waiting.take().run();
    }

    private void append() {
        Partition partition = registry.find(ORDERS).orElseThrow();
        CompletableFuture<AppendOutcome> outcome = new CompletableFuture<>();
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]));
        partition.lane().execute(() -> partition.append(batch, Acks.ALL, 20_000, outcome::complete));
        assertThat(outcome.join()).isInstanceOf(AppendOutcome.Committed.class);
    }
}

package io.chronik.partitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.log.disk.FileDisk;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.read.LogView;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.TransactionOutcome;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.Partition;
import io.chronik.replication.append.Acks;
import io.chronik.replication.append.AppendOutcome;
import io.chronik.server.trash.RestoredTransactions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Real logs in a real directory, while their topic is deleted and restored.
class TrashedReplicasTest extends OneRegistry {
    private static final long PRODUCER = 7;
    private static final long ABORT_AFTER_MS = 1_000;

    private volatile long nowMs;

    TrashedReplicasTest(@TempDir Path dataDir) {
        super(dataDir);
        registry.writeWhenLeading(new RestoredTransactions(() -> image, () -> nowMs, ABORT_AFTER_MS)::onLeading);
    }

    private void trashWithAnOpenTransaction() {
        createWithAnOpenTransaction();
        publish(new TrashCommand.TrashTopic(ORDERS.topicId(), 0));
    }

    private void createWithAnOpenTransaction() {
        var state = new PartitionImage(List.of(SELF, 2), List.of(SELF), SELF, 0, 0);
        publish(new Command.CreateTopic("orders", ORDERS.topicId(), List.of(state), new TreeMap<>()));
        Partition partition = registry.find(ORDERS).orElseThrow();
        CompletableFuture<AppendOutcome> outcome = new CompletableFuture<>();
        MemoryRecords batch = MemoryRecords.withTransactionalRecords(
                Compression.NONE, PRODUCER, (short) 0, 0, new SimpleRecord(new byte[1]));
        partition.lane().execute(() -> {
            var _ = partition.admitTransaction(PRODUCER, (short) 0, true, partition.view());
            partition.append(batch, Acks.ALL, 20_000, outcome::complete);
        });
        assertThat(outcome.join()).isInstanceOf(AppendOutcome.Committed.class);
    }

    private void restore(TopicIdPartition as, int uncleanEpoch) {
        var state = new PartitionImage(List.of(SELF, 2), List.of(), List.of(), List.of(SELF), SELF, 1, 1, uncleanEpoch);
        publish(
                new TrashCommand.SetTrashedPartitions(ORDERS.topicId(), 0, List.of(state)),
                new TrashCommand.RestoreTopic(ORDERS.topicId(), as.topicId(), as.topic(), new TreeMap<>()));
    }

    @Test
    void aTrashedTopicHasFilesButNoOpenLogUntilItIsPurged() {
        trashWithAnOpenTransaction();
        assertThat(registry.all()).isEmpty();
        assertThat(store.closed().sizeBytes(ORDERS.topicId(), 0)).isPositive();

        publish(new TrashCommand.PurgeTopic(ORDERS.topicId()));

        assertThat(directory).doesNotExist();
        assertThat(store.writtenHighWatermark(ORDERS)).isZero();
    }

    @Test
    void anOutcomeThatArrivesAfterARestoreUnderAnotherNameEndsTheTransaction() {
        TopicIdPartition renamed = new TopicIdPartition(new Uuid(2, 2), 0, "orders-old");
        trashWithAnOpenTransaction();
        restore(renamed, PartitionImage.NEVER);
        assertThat(view(renamed).lastStableOffset()).isZero();

        publish(new TrashCommand.RecordTransactionOutcome(
                renamed.topicId(), 1, new TransactionOutcome(PRODUCER, (short) 1, 0, true, (short) 2)));

        await().until(() -> view(renamed).lastStableOffset() == 2);
        assertThat(view(renamed).log().aborted(0, 2)).isEmpty();
    }

    @Test
    void aTransactionWithoutAnOutcomeIsAbortedOnceItMustHaveTimedOut() {
        trashWithAnOpenTransaction();
        restore(ORDERS, PartitionImage.NEVER);
        assertThat(view(ORDERS).log().endOffset()).isEqualTo(1);

        nowMs = ABORT_AFTER_MS + 1;

        await().until(() -> view(ORDERS).lastStableOffset() == 2);
        assertThat(view(ORDERS).log().aborted(0, 2)).hasSize(1);
    }

    @Test
    void aPartitionThatAnEarlierReleaseHasAddedAfterTheRestoreKeepsItsTransaction() {
        createWithAnOpenTransaction();
        publish(new TrashCommand.AddTopicDeletion(ORDERS.topicId(), ORDERS.topicId(), "orders", 0, 5));
        nowMs = ABORT_AFTER_MS + 1;

        publish(new Command.AssignPartition(
                ORDERS.topicId(), 0, new PartitionImage(List.of(SELF, 2), List.of(SELF), SELF, 1, 1)));

        await().until(() -> view(ORDERS).leaderEpoch() == 1 && view(ORDERS).leading());
        CompletableFuture<Long> endOffset = new CompletableFuture<>();
        Partition partition = registry.find(ORDERS).orElseThrow();
        partition.lane().execute(() -> endOffset.complete(partition.view().log().endOffset()));
        assertThat(endOffset.join()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplicaWhoseDirectoryWasDeletedInTheTrashLeadsOnlyByForce(boolean forced) throws IOException {
        trashWithAnOpenTransaction();
        PartitionDirectory.deleteTree(new FileDisk(), directory);
        assertThat(store.closed().hadRecords(ORDERS.topicId(), 0)).isTrue();

        restore(ORDERS, forced ? 1 : PartitionImage.NEVER);

        assertThat(registry.find(ORDERS).isPresent()).isEqualTo(forced);
    }

    @Test
    void aTrashedTieredTopicGivesUpOnlyItsUploadedSegmentsAndCanBeRestored() {
        // Given three segments, of which two are uploaded
        var state = new PartitionImage(List.of(SELF, 2), List.of(SELF), SELF, 0, 0);
        publish(new Command.CreateTopic("orders", ORDERS.topicId(), List.of(state), new TreeMap<>()));
        Partition partition = registry.find(ORDERS).orElseThrow();
        for (int i = 0; i < 3; i++) {
            CompletableFuture<AppendOutcome> outcome = new CompletableFuture<>();
            var batch = MemoryRecords.withIdempotentRecords(
                    Compression.NONE, PRODUCER, (short) 0, i, new SimpleRecord(new byte[100_000]));
            partition.lane().execute(() -> {
                partition.tiering().roll();
                partition.append(batch, Acks.ALL, 20_000, outcome::complete);
            });
            outcome.join();
        }
        var manifest = Optional.of(new ObjectAddress("", "manifest"));
        publish(new TierCommand.SetRemoteLog(
                ORDERS.topicId(),
                0,
                new RemoteLog(1, RemoteLog.Mode.TIERED, 0, 2, 0, 200_000, 0, manifest, List.of(), false, false, 0)));
        assertThat(registry.lifecycle().dropUploadedOfTrashed(ORDERS.topicId()).join())
                .as("before the replicas have seen the deletion")
                .isFalse();
        publish(new TrashCommand.TrashTopic(ORDERS.topicId(), 0));

        // When
        boolean isDone =
                registry.lifecycle().dropUploadedOfTrashed(ORDERS.topicId()).join();

        // Then
        await().until(() -> !store.closed().isDeleting());
        assertThat(isDone).isTrue();
        assertThat(store.closed().sizeBytes(ORDERS.topicId(), 0)).isBetween(100_000L, 150_000L);
        restore(ORDERS, PartitionImage.NEVER);
        await().until(() -> view(ORDERS).leading());
        assertThat(view(ORDERS).startOffset()).isZero();
        assertThat(view(ORDERS).log())
                .returns(2L, LogView::startOffset)
                .returns(3L, LogView::endOffset)
                .returns(false, LogView::damaged);
    }
}

package io.chronik.transactions.api;

import io.chronik.api.request.ErrorMapping;
import io.chronik.base.Lane;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.api.records.TransactionVerifier;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.transactions.coordinator.ProducerAndEpoch;
import io.chronik.transactions.coordinator.Transaction;
import io.chronik.transactions.coordinator.Transactions;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransactionCollection;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;

/// Asks the coordinator of a transactional id, on this node or another, to verify or add the partitions of a
/// transaction. Any thread.
record TransactionCoordinatorClient(
        int nodeId, Transactions transactions, CoordinatorTopic topic, PeerLeaders peers, Lane timers)
        implements TransactionVerifier.Coordinators {
    private static final int TIMEOUT_MS = 10_000;

    /// The pause until another node is asked again whether the transaction before has ended.
    private static final long PAUSE_MS = 200;

    @Override
    public CompletableFuture<Map<TopicPartition, Errors>> ask(
            TransactionVerifier.Writer writer, Set<TopicPartition> partitions, boolean adds) {
        return ask(writer, partitions, adds, timers.nowMs() + Transactions.PATIENCE_MS);
    }

    private CompletableFuture<Map<TopicPartition, Errors>> ask(
            TransactionVerifier.Writer writer, Set<TopicPartition> partitions, boolean adds, long untilMs) {
        Optional<PartitionImage> coordinator = topic.stateFor(writer.transactionalId());
        int leader = coordinator.map(PartitionImage::leader).orElse(PartitionImage.NO_LEADER);
        CompletableFuture<Map<TopicPartition, Errors>> answer;
        if (leader == PartitionImage.NO_LEADER) {
            answer = CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception());
        } else
            answer = leader == nodeId
                    ? askHere(writer, partitions, adds)
                    : ask(coordinator.orElseThrow(), writer, partitions, adds);
        return answer.exceptionally(failure -> AddPartitionsHandler.ofAll(partitions, ErrorMapping.of(failure)))
                .thenCompose(errors -> {
                    boolean early = adds && leader != nodeId && errors.containsValue(Errors.CONCURRENT_TRANSACTIONS);
                    if (!early || timers.nowMs() >= untilMs) return CompletableFuture.completedFuture(errors);
                    return pause().thenCompose(_ -> ask(writer, partitions, true, untilMs));
                });
    }

    private CompletableFuture<Void> pause() {
        CompletableFuture<Void> over = new CompletableFuture<>();
        var _ = timers.after(PAUSE_MS, () -> over.complete(null));
        return over;
    }

    private CompletableFuture<Map<TopicPartition, Errors>> askHere(
            TransactionVerifier.Writer writer, Set<TopicPartition> partitions, boolean adds) {
        ProducerAndEpoch producer = new ProducerAndEpoch(writer.producerId(), writer.epoch());
        return adds
                ? transactions
                        .add(writer.transactionalId(), producer, partitions, Transaction.RAISING_EPOCHS)
                        .thenApply(_ -> AddPartitionsHandler.ofAll(partitions, Errors.NONE))
                : transactions.verify(writer.transactionalId(), producer, partitions);
    }

    private CompletableFuture<Map<TopicPartition, Errors>> ask(
            PartitionImage coordinator,
            TransactionVerifier.Writer writer,
            Set<TopicPartition> partitions,
            boolean adds) {
        AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection();
        for (TopicPartition partition : partitions) {
            AddPartitionsToTxnTopic known = topics.find(partition.topic());
            if (known == null) {
                known = new AddPartitionsToTxnTopic().setName(partition.topic());
                topics.add(known);
            }
            known.partitions().add(partition.partition());
        }
        AddPartitionsToTxnTransactionCollection all = new AddPartitionsToTxnTransactionCollection();
        all.add(new AddPartitionsToTxnTransaction()
                .setTransactionalId(writer.transactionalId())
                .setProducerId(writer.producerId())
                .setProducerEpoch(writer.epoch())
                .setVerifyOnly(!adds)
                .setTopics(topics));
        return peers.ask(
                        coordinator.leader(),
                        PeerNetwork.Purpose.TRANSACTIONS,
                        AddPartitionsToTxnRequest.Builder.forBroker(all),
                        TIMEOUT_MS,
                        () -> topic.stateFor(writer.transactionalId())
                                .filter(now -> now.leaderEpoch() == coordinator.leaderEpoch())
                                .isPresent())
                .handle((answer, failure) -> failure == null
                        ? errorsOf((AddPartitionsToTxnResponse) answer, writer, partitions)
                        : AddPartitionsHandler.ofAll(partitions, Errors.NETWORK_EXCEPTION));
    }

    private static Map<TopicPartition, Errors> errorsOf(
            AddPartitionsToTxnResponse response, TransactionVerifier.Writer writer, Set<TopicPartition> partitions) {
        Errors ofAll = Errors.forCode(response.data().errorCode());
        Map<TopicPartition, Errors> errors =
                AddPartitionsHandler.ofAll(partitions, ofAll == Errors.NONE ? Errors.UNKNOWN_SERVER_ERROR : ofAll);
        errors.putAll(response.errors().getOrDefault(writer.transactionalId(), Map.of()));
        return errors;
    }
}

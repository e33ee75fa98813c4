package io.chronik.admin.transaction;

import io.chronik.admin.cluster.Topics;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FenceProducersOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTxnStateException;

/// Aborts open transactions. With `dryRun`, it only checks that they can be aborted.
public record TransactionAborter(Admin admin, int timeoutMs, boolean dryRun) {
    /// A fencing request's timeout also becomes the ID's transaction timeout, and brokers reject long ones.
    private static final int LONGEST_TIMEOUT_MS = 60_000;

    /// Fails for a partition that does not exist, for which the client would retry until its timeout.
    public void checkPartitions(List<TransactionStart> starts) {
        Map<String, TopicDescription> topics = Topics.named(
                admin, starts.stream().map(TransactionStart::topic).distinct().toList());
        for (TransactionStart start : starts) {
            int count =
                    AdminResults.resultFor(start.topic(), topics).partitions().size();
            if (start.partition() >= count) {
                throw new Failure("topic " + start.topic() + " has no partition " + start.partition()
                        + "; its partition count is " + count);
            }
        }
    }

    public Future<?> byId(String id, TransactionStatus state) {
        if (state != TransactionStatus.Ongoing) {
            return rejected("no open transaction to abort; its state is " + state);
        }
        if (dryRun) {
            return CompletableFuture.completedFuture(null);
        }
        var options = new FenceProducersOptions().timeoutMs(Math.min(timeoutMs, LONGEST_TIMEOUT_MS));
        return admin.fenceProducers(List.of(id), options).all();
    }

    /// Fails if a coordinator knows the transaction, because it would then be aborted in only one of its
    /// partitions.
    private Future<?> abort(TransactionStart start, BooleanSupplier trustsAbsence) {
        TopicPartition partition = start.topicPartition();
        var producers = admin.describeProducers(List.of(partition)).partitionResult(partition);
        Optional<PartitionTransaction> found = AdminResults.await(producers).activeProducers().stream()
                .flatMap(producer -> PartitionTransaction.of(partition, producer).stream())
                .filter(write -> write.startOffset() == start.startOffset())
                .findFirst();
        if (found.isEmpty()) {
            return rejected("no open transaction starts at this offset");
        }
        PartitionTransaction write = found.get();
        var listings = CoordinatedTransactions.listings(admin, write.writer().producerId());
        if (listings.isEmpty() && !trustsAbsence.getAsBoolean()) {
            return rejected("no coordinator has listed its producer");
        }
        CoordinatedTransactions coordinated = CoordinatedTransactions.of(admin, listings);
        Optional<String> owner =
                coordinated.owner(write.writer()).filter(id -> !coordinated.hasGoneOn(id, write.producerEpoch()));
        if (owner.isPresent()) {
            return rejected("the transaction is not hanging; abort it by its transactional ID, " + owner.get());
        }
        return dryRun
                ? CompletableFuture.completedFuture(null)
                : admin.abortTransaction(write.abort()).all();
    }

    /// Aborts a hanging transaction. A failed lookup is returned as a failed future.
    public Future<?> hanging(TransactionStart start) {
        return hanging(start, () -> true);
    }

    /// @param trustsAbsence asked if no coordinator lists the producer, which can also mean that its own is moving
    public Future<?> hanging(TransactionStart start, BooleanSupplier trustsAbsence) {
        try {
            return abort(start, trustsAbsence);
        } catch (Failure e) {
            return CompletableFuture.failedFuture(e.getCause() == null ? e : e.getCause());
        }
    }

    private static Future<?> rejected(String why) {
        return CompletableFuture.failedFuture(new InvalidTxnStateException(why));
    }
}

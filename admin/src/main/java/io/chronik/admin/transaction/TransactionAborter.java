package io.chronik.admin.transaction;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.admin.cluster.Topics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FenceProducersOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTxnStateException;

/// Aborts open transactions, or with `dryRun` only says whether it would.
public record TransactionAborter(Admin admin, int timeoutMs, boolean dryRun) {
    /// The time-out of a fencing request is that of the id's next transaction, too: no server takes a long one.
    private static final int LONGEST_TIMEOUT_MS = 60_000;

    /// A client would wait for those that are not there until its time-out.
    public void checkPartitions(List<TransactionStart> places) {
        Map<String, TopicDescription> topics = Topics.named(
                admin, places.stream().map(TransactionStart::topic).distinct().toList());
        for (TransactionStart place : places) {
            int count =
                    AdminResults.resultFor(place.topic(), topics).partitions().size();
            if (place.partition() >= count) {
                throw new Failure("topic " + place.topic() + " has no partition " + place.partition()
                        + "; its partition count is " + count);
            }
        }
    }

    public Future<?> byId(String id, TransactionStatus state) {
        if (state != TransactionStatus.Ongoing) {
            return refused("no open transaction to abort; its state is " + state);
        }
        if (dryRun) {
            return CompletableFuture.completedFuture(null);
        }
        var options = new FenceProducersOptions().timeoutMs(Math.min(timeoutMs, LONGEST_TIMEOUT_MS));
        return admin.fenceProducers(List.of(id), options).all();
    }

    /// Refused when a coordinator knows the transaction: it would be aborted in one partition and not in the others.
    private Future<?> abort(TransactionStart place) {
        TopicPartition partition = place.topicPartition();
        var producers = admin.describeProducers(List.of(partition)).partitionResult(partition);
        Optional<PartitionTransaction> found = AdminResults.await(producers).activeProducers().stream()
                .flatMap(producer -> PartitionTransaction.of(partition, producer).stream())
                .filter(write -> write.startOffset() == place.startOffset())
                .findFirst();
        if (found.isEmpty()) {
            return refused("no open transaction starts at this offset");
        }
        PartitionTransaction write = found.get();
        Optional<String> owner =
                CoordinatedTransactions.of(admin, write.writer().producerId()).owner(write.writer());
        if (owner.isPresent()) {
            return refused("the transaction is not hanging; abort it by its transactional ID, " + owner.get());
        }
        return dryRun
                ? CompletableFuture.completedFuture(null)
                : admin.abortTransaction(write.abort()).all();
    }

    /// A question that fails on the way is the answer about this one.
    public Future<?> hanging(TransactionStart place) {
        try {
            return abort(place);
        } catch (Failure e) {
            return CompletableFuture.failedFuture(e.getCause() == null ? e : e.getCause());
        }
    }

    private static Future<?> refused(String why) {
        return CompletableFuture.failedFuture(new InvalidTxnStateException(why));
    }
}

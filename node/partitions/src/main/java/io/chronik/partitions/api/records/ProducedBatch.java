package io.chronik.partitions.api.records;

import io.chronik.api.request.ErrorMapping;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.partitions.api.records.ConnectionRejections.Rejection;
import io.chronik.replication.Partition;
import io.chronik.replication.append.AppendOutcome;
import io.chronik.replication.append.AppendReply;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ProduceResponse;
import org.jspecify.annotations.Nullable;

/// One partition's part of a Produce request, from its arrival to its result. The event loop routes it; after that,
/// only its partition's lane uses it. It gets exactly one result, through [#fail] or [#on].
///
/// It is its own lane event and its own [AppendReply], because a request can have a thousand of them.
final class ProducedBatch implements Runnable, AppendReply {
    /// Kafka reports the log start offset with every other rejected batch.
    private static final Set<Errors> WITHOUT_LOG_START =
            Set.of(Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE, Errors.CORRUPT_MESSAGE);

    private final PendingProduce request;
    private final TopicProduceData topic;
    private final @Nullable MemoryRecords records;
    private final boolean transactional;
    private final PartitionProduceResponse response;
    private @Nullable Partition partition;

    /// Null if the batch failed before its partition saw it.
    private @Nullable AppendOutcome outcome;

    ProducedBatch(PendingProduce request, TopicProduceData topic, PartitionProduceData data) {
        this.request = request;
        this.topic = topic;
        this.records = data.records() instanceof MemoryRecords sent ? sent : null;
        this.transactional = hasRecords() && header().isTransactional();
        this.response = new PartitionProduceResponse().setIndex(data.index());
    }

    int index() {
        return response.index();
    }

    boolean hasRecords() {
        return records != null;
    }

    MemoryRecords records() {
        return Objects.requireNonNull(records);
    }

    ProducedBatchHeader header() {
        return new ProducedBatchHeader(records().buffer());
    }

    boolean isTransactional() {
        return transactional;
    }

    void routeTo(Partition local) {
        partition = local;
    }

    /// Valid after [#routeTo].
    Partition partition() {
        return Objects.requireNonNull(partition);
    }

    /// Appends the batch on its partition's lane.
    void submit() {
        partition().lane().execute(this);
    }

    @Override
    public void run() {
        Rejection before = rejectionBefore();
        if (before != null && before.error() == Errors.UNKNOWN_PRODUCER_ID) {
            // The client now aborts, and a retriable error would leave it waiting for a batch that it never resends.
            on(new AppendOutcome.Rejected(
                    before.error(),
                    "The batch before this one does not fit its transaction. Abort this transaction and repeat it.",
                    List.of(),
                    partition().view().startOffset()));
            return;
        }
        if (before != null) partition().onRetriableRejection(MemoryRecords.readableRecords(before.header()));
        partition().append(records(), request.acks(), request.timeoutMs(), this);
    }

    private @Nullable Rejection rejectionBefore() {
        return request.rejections().hasAny(request.connection()) && header().hasProducerId()
                ? request.rejections()
                        .takeBefore(request.connection(), key(), records().buffer())
                : null;
    }

    /// Remembers an error that also concerns the batches in flight behind this one.
    private void remember(Errors error) {
        boolean concernsNext = error == Errors.UNKNOWN_PRODUCER_ID || error.exception() instanceof RetriableException;
        if (concernsNext && hasRecords() && header().hasProducerId())
            request.rejections().add(request.connection(), key(), records().buffer(), error);
    }

    private ConnectionRejections.Key key() {
        return new ConnectionRejections.Key(topic.name(), topic.topicId(), index(), header().producerId());
    }

    /// Called on the partition's lane with the transaction coordinator's result.
    void onVerified(Errors error) {
        if (error == Errors.NONE) {
            run();
            return;
        }
        partition().onRetriableRejection(records());
        fail(
                ErrorMapping.ofCoordinator(error, request.version()),
                "The transaction coordinator did not confirm that this partition is part of the transaction: " + error);
    }

    /// A [BatchCheck] has rejected the batch. Any thread.
    void reject(Rejected why) {
        partition().lane().execute(() -> {
            if (why.error().exception() instanceof RetriableException)
                partition().onRetriableRejection(records());
            long logStartOffset = partition().view().startOffset();
            on(
                    why.error() == Errors.NOT_LEADER_OR_FOLLOWER
                            ? new AppendOutcome.NotLeader()
                            : new AppendOutcome.Rejected(
                                    why.error(), why.message(), why.recordErrors(), logStartOffset));
        });
    }

    void fail(Errors error, @Nullable String message) {
        setError(error, message);
        remember(error);
        request.onPartDone();
    }

    @Override
    public void on(AppendOutcome result) {
        outcome = result;
        if (!isCommitted()) remember(ErrorMapping.of(result));
        request.onPartDone();
    }

    /// Whether the partition has reported an outcome, which is what the topic's metrics count.
    boolean hasOutcome() {
        return outcome != null;
    }

    boolean isCommitted() {
        return outcome instanceof AppendOutcome.Committed;
    }

    /// Valid once the batch has its result.
    PartitionProduceResponse response() {
        if (outcome instanceof AppendOutcome.Committed committed) {
            return response.setBaseOffset(committed.baseOffset())
                    .setLogAppendTimeMs(committed.logAppendTimeMs())
                    .setLogStartOffset(committed.logStartOffset());
        }
        if (outcome != null)
            setError(ErrorMapping.of(outcome), ErrorMapping.message(outcome).orElse(null));
        if (outcome instanceof AppendOutcome.Rejected rejected) {
            if (!WITHOUT_LOG_START.contains(rejected.error())) response.setLogStartOffset(rejected.logStartOffset());
            response.setRecordErrors(rejected.recordErrors().stream()
                    .map(each -> new BatchIndexAndErrorMessage()
                            .setBatchIndex(each.batchIndex())
                            .setBatchIndexErrorMessage(each.message()))
                    .toList());
        }
        return response;
    }

    private void setError(Errors error, @Nullable String message) {
        response.setErrorCode(error.code())
                .setBaseOffset(ProduceResponse.INVALID_OFFSET)
                .setErrorMessage(message);
    }
}

package io.chronik.queues.state;

import static java.util.Objects.requireNonNull;

import io.chronik.api.history.LogFacts;
import io.chronik.base.MemoryPool;
import io.chronik.metadata.recovery.Losses;
import io.chronik.queues.partition.stored.StateExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataImage;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorShard;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordHelpers;
import org.apache.kafka.coordinator.share.ShareGroupOffset;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotKey;
import org.apache.kafka.server.share.SharePartitionKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The operations on one partition of the state topic. Kafka's shard decides them. This class adds the extension to
/// its records and results, and checks the [CallOrder] of the leaders' calls. An operation that throws changes
/// nothing.
final class StateShard implements CoordinatorShard<CoordinatorRecord> {
    private static final Logger LOG = LoggerFactory.getLogger(StateShard.class);

    private final StateRecords states;
    private final CallOrder order;
    private final KnownTopics topics;
    private final StatePruning pruning;
    private final Time time;
    private final MemoryPool memory;
    private final Runnable onLoaded;
    /// A load that is abandoned may replay records after [#onUnloaded], so only a loaded shard is counted.
    private boolean loaded;

    private long countedBytes;

    StateShard(
            StateService.Context node,
            StateRecords states,
            CallOrder order,
            StatePruning pruning,
            Time time,
            Runnable onLoaded) {
        this.states = states;
        this.order = order;
        this.topics = new KnownTopics(node.metadata()::image);
        this.pruning = pruning;
        this.time = time;
        this.memory = node.memory();
        this.onLoaded = onLoaded;
    }

    @Override
    public void onLoaded(CoordinatorMetadataImage unused) {
        states.library().onLoaded(topics);
        loaded = true;
        countMemory();
        onLoaded.run();
    }

    @Override
    public void onUnloaded() {
        states.library().onUnloaded();
        loaded = false;
        countMemory();
    }

    @Override
    public void replay(long offset, long producerId, short producerEpoch, CoordinatorRecord record) {
        states.replay(offset, record);
        countMemory();
    }

    /// After a rollback, the count is corrected by the next record.
    private void countMemory() {
        long bytes = loaded ? states.heapBytes() : 0;
        memory.add(bytes - countedBytes);
        countedBytes = bytes;
    }

    StatePruning pruning() {
        return pruning;
    }

    CoordinatorResult<InitializeShareGroupStateResponseData.PartitionResult, CoordinatorRecord> initialize(
            SharePartitionKey key, InitializeShareGroupStateRequestData.PartitionData request) {
        ShareGroupOffset state = states.stateOf(key);
        int storedEpoch = state == null ? 0 : state.stateEpoch();
        // Kafka's shard would apply a repeated request again, and so discard the writes since the first.
        if (StateTags.replacedEpochOf(request).orElse(storedEpoch) != storedEpoch) {
            // A result, unlike an exception, waits until the state that it rests on is committed.
            var result = storedEpoch == request.stateEpoch()
                    ? new InitializeShareGroupStateResponseData.PartitionResult().setPartition(key.partition())
                    : StateApi.INITIALIZE.failure(key.partition(), new ApiError(Errors.FENCED_STATE_EPOCH));
            return new CoordinatorResult<>(List.of(), result);
        }
        var decided = states.library().initializeState(StateApi.INITIALIZE.data(key, request));
        if (!decided.records().isEmpty()) order.onInitialized(key);
        return resultOf(StateApi.INITIALIZE, decided);
    }

    CoordinatorResult<ReadShareGroupStateResponseData.PartitionResult, CoordinatorRecord> read(
            SharePartitionKey key, ReadShareGroupStateRequestData.PartitionData request) {
        StateTags.stampOf(request).ifPresent(stamp -> {
            order.checkEpoch(stamp);
            if (states.stateOf(key) == null) throw uninitialized(key);
            order.onRead(key, request.leaderEpoch(), stamp);
        });
        var read = resultOf(
                StateApi.READ, states.library().readStateAndMaybeUpdateLeaderEpoch(StateApi.READ.data(key, request)));
        if (read.response().errorCode() != Errors.NONE.code()) return read;
        ShareGroupOffset state = requireNonNull(states.stateOf(key));
        Optional<LogFacts> log =
                StateTags.factsOf(request).filter(facts -> facts.topicId().equals(key.topicId()));
        ReadHistory before = states.historyOf(key);
        ReadHistory history = log.map(facts -> ReadHistory.of(facts.leader())).orElse(before);
        long validEnd =
                log.map(facts -> StateCut.validEnd(state, before, facts)).orElse(Long.MAX_VALUE);
        boolean isCut = validEnd < StateCut.reachedOffset(state);
        var response = isCut
                ? rangesOf(StateCut.before(state, validEnd))
                        .setPartition(key.partition())
                        .setStateEpoch(read.response().stateEpoch())
                : read.response();
        StateExtension extension = states.extensionOf(key);
        StateTags.withExtension(response, isCut ? extension.before(validEnd) : extension);
        if (!isCut && !read.records().isEmpty()) {
            extend(key, read.records(), StateExtension.NONE, Optional.of(history));
            return read;
        }
        // After a reset, only the memory of Kafka's shard has the leader epoch. The next coordinator needs it too.
        if (!isCut && state.leaderEpoch() >= request.leaderEpoch() && history.leaderEpoch() == before.leaderEpoch())
            return read;
        ShareGroupOffset fenced = state.builderSupplier()
                .setLeaderEpoch(Math.max(state.leaderEpoch(), request.leaderEpoch()))
                .build();
        return new CoordinatorResult<>(List.of(cut(key, fenced, isCut ? validEnd : Long.MAX_VALUE, history)), response);
    }

    /// Cuts the states that are ahead of an unclean election, and that no leader has read since.
    List<CoordinatorRecord> rewind(Losses losses) {
        List<CoordinatorRecord> snapshots = new ArrayList<>();
        for (SharePartitionKey key : states.keys()) {
            ShareGroupOffset state = requireNonNull(states.stateOf(key));
            ReadHistory history = states.historyOf(key);
            long validEnd = StateCut.recordedEnd(
                    state, history, key.topicId(), key.partition(), losses.of(key.topicId(), key.partition()));
            if (validEnd < StateCut.reachedOffset(state)) snapshots.add(cut(key, state, validEnd, history));
        }
        return snapshots;
    }

    private CoordinatorRecord cut(SharePartitionKey key, ShareGroupOffset state, long endOffset, ReadHistory history) {
        if (endOffset < StateCut.reachedOffset(state))
            LOG.atWarn()
                    .addKeyValue("group", key.groupId())
                    .addKeyValue("topicId", key.topicId())
                    .addKeyValue("partition", key.partition())
                    .addKeyValue("fromOffset", StateCut.reachedOffset(state))
                    .addKeyValue("toOffset", endOffset)
                    .log("moved a share group back, because its partition has lost records");
        return states.snapshot(key, state, endOffset, history, time.milliseconds());
    }

    CoordinatorResult<WriteShareGroupStateResponseData.PartitionResult, CoordinatorRecord> write(
            SharePartitionKey key, WriteShareGroupStateRequestData.PartitionData request) {
        checkRanges(request);
        StateExtension change = StateTags.extensionOf(request);
        StateTags.stampOf(request).ifPresent(stamp -> {
            order.checkEpoch(stamp);
            ShareGroupOffset state = states.stateOf(key);
            if (state == null || state.stateEpoch() != request.stateEpoch())
                throw Errors.FENCED_STATE_EPOCH.exception();
            order.onWrite(key, request.leaderEpoch(), stamp);
        });
        var decided = states.library().writeState(StateApi.WRITE.data(key, request));
        extend(key, decided.records(), change, Optional.empty());
        pruning.onWrite();
        return resultOf(StateApi.WRITE, decided);
    }

    CoordinatorResult<DeleteShareGroupStateResponseData.PartitionResult, CoordinatorRecord> delete(
            SharePartitionKey key, DeleteShareGroupStateRequestData.PartitionData request) {
        var decided = states.library().deleteState(StateApi.DELETE.data(key, request));
        if (!decided.records().isEmpty()) order.onDeleted(key);
        return resultOf(StateApi.DELETE, decided);
    }

    CoordinatorResult<ReadShareGroupStateSummaryResponseData.PartitionResult, CoordinatorRecord> summary(
            SharePartitionKey key, ReadShareGroupStateSummaryRequestData.PartitionData request) {
        var summary =
                resultOf(StateApi.SUMMARY, states.library().readStateSummary(StateApi.SUMMARY.data(key, request)));
        ShareGroupOffset state = states.stateOf(key);
        if (state != null && state.startOffset() < StateTags.peekEndOf(request).orElse(Long.MIN_VALUE))
            StateTags.addState(summary.response(), StateTags.withExtension(rangesOf(state), states.extensionOf(key)));
        return summary;
    }

    private static ReadShareGroupStateResponseData.PartitionResult rangesOf(ShareGroupOffset state) {
        return new ReadShareGroupStateResponseData.PartitionResult()
                .setStartOffset(state.startOffset())
                .setStateBatches(state.stateBatches().stream()
                        .map(range -> new ReadShareGroupStateResponseData.StateBatch()
                                .setFirstOffset(range.firstOffset())
                                .setLastOffset(range.lastOffset())
                                .setDeliveryState(range.deliveryState())
                                .setDeliveryCount(range.deliveryCount()))
                        .toList());
    }

    /// Removes the share partitions of topics that are gone for good.
    List<CoordinatorRecord> dropDeletedTopics() {
        List<CoordinatorRecord> tombstones = new ArrayList<>();
        for (SharePartitionKey key : states.keys()) {
            if (topics.topicMetadata(key.topicId()).isPresent()) continue;
            order.onDeleted(key);
            tombstones.add(ShareCoordinatorRecordHelpers.newShareStateTombstoneRecord(
                    key.groupId(), key.topicId(), key.partition()));
        }
        return tombstones;
    }

    /// Kafka's shard writes an update or, now and then, a snapshot in its place.
    private void extend(
            SharePartitionKey key, List<CoordinatorRecord> records, StateExtension change, Optional<ReadHistory> read) {
        for (CoordinatorRecord record : records) {
            boolean whole = record.key() instanceof ShareSnapshotKey;
            StateTags.withExtension(
                    record.value().message(), whole ? states.extensionOf(key).merge(change) : change);
            StateTags.withHistory(
                    record.value().message(), read.orElse(whole ? states.historyOf(key) : ReadHistory.NONE));
        }
    }

    /// Kafka's shard would store such a range, and then fail at each merge with it.
    private static void checkRanges(WriteShareGroupStateRequestData.PartitionData request) {
        for (WriteShareGroupStateRequestData.StateBatch range : request.stateBatches()) {
            if (range.firstOffset() > range.lastOffset() || range.lastOffset() == Long.MAX_VALUE) {
                throw new InvalidRequestException(
                        "The offsets " + range.firstOffset() + " to " + range.lastOffset() + " are not a range.");
            }
        }
    }

    private static ApiException uninitialized(SharePartitionKey key) {
        return Errors.GROUP_ID_NOT_FOUND.exception("The share group has no state for partition " + key.partition()
                + " of this topic. If the state was lost, stop the group's consumers and run `chronik group reset`.");
    }

    private static <R> CoordinatorResult<R, CoordinatorRecord> resultOf(
            StateApi<?, ?, R> api, CoordinatorResult<? extends ApiMessage, CoordinatorRecord> decided) {
        return new CoordinatorResult<>(
                decided.records(), api.toResults().apply(decided.response()).getFirst());
    }
}

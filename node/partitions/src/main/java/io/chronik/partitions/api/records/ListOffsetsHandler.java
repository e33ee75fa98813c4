package io.chronik.partitions.api.records;

import io.chronik.api.request.ApiHandler;
import io.chronik.api.request.ErrorMapping;
import io.chronik.base.Lane;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.read.LogView.TimestampAndOffset;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.segment.LogDamaged;
import io.chronik.net.ClientRequest;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.replication.RemotePart;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;

/// ListOffsets: the earliest and latest offsets of a log, and offsets by timestamp. A lookup by timestamp may read
/// and decompress batches, so such a request runs on a worker. If it needs the object store, the response waits for
/// the download without a thread, up to the request's timeout (KIP-1075).
public record ListOffsetsHandler(PartitionLookup lookup, Executor workers, Lane timers) implements ApiHandler {
    private static final short FIRST_VERSION_WITH_EPOCH = 4;
    private static final short FIRST_VERSION_WITH_NOT_AVAILABLE = 5;

    @Override
    public void handle(ClientRequest request) {
        ListOffsetsRequest body = (ListOffsetsRequest) request.body();
        PartitionLookup.checkIsolation(body.data().isolationLevel());
        boolean readsRecords = body.data().topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition ->
                        partition.timestamp() >= 0 || partition.timestamp() == ListOffsetsRequest.MAX_TIMESTAMP);
        if (readsRecords) workers.execute(request.guarded(() -> respond(request, body)));
        else respond(request, body);
    }

    private void respond(ClientRequest request, ListOffsetsRequest body) {
        short version = request.header().apiVersion();
        Set<TopicPartition> duplicates = duplicates(body);
        Set<TopicPartition> rejected = new HashSet<>();
        List<ListOffsetsTopicResponse> topics = new ArrayList<>();
        List<CompletableFuture<?>> waiting = new ArrayList<>();
        for (ListOffsetsTopic topic : body.data().topics()) {
            List<ListOffsetsPartitionResponse> partitions = new ArrayList<>();
            for (ListOffsetsPartition partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.partitionIndex());
                if (!duplicates.contains(id)) partitions.add(offset(topic.name(), partition, body, waiting));
                else if (rejected.add(id)) partitions.add(failed(partition, Errors.INVALID_REQUEST));
            }
            topics.add(new ListOffsetsTopicResponse().setName(topic.name()).setPartitions(partitions));
        }
        var _ = CompletableFuture.allOf(waiting.toArray(CompletableFuture<?>[]::new))
                .whenComplete((_, failure) -> request.guarded(() -> {
                            if (failure != null) throw new IllegalStateException(failure);
                            if (version < FIRST_VERSION_WITH_EPOCH) forgetEpochs(topics);
                            request.reply(new ListOffsetsResponse(new ListOffsetsResponseData().setTopics(topics)));
                        })
                        .run());
    }

    /// If the lookup has to wait, the result is filled in when the future that it adds to `waiting` completes.
    private ListOffsetsPartitionResponse offset(
            String topic, ListOffsetsPartition requested, ListOffsetsRequest body, List<CompletableFuture<?>> waiting) {
        Supplier<ListOffsetsPartitionResponse> find =
                () -> offset(topic, requested, body.isolationLevel(), body.version());
        try {
            return find.get();
        } catch (NotLoaded loading) {
            RemoteWaits waits = lookup.remoteWaits();
            long timeoutMs = body.timeoutMs() > 0
                    ? body.timeoutMs()
                    : waits.listOffsetsMs().getAsLong();
            ListOffsetsPartitionResponse late = failed(requested, Errors.REQUEST_TIMED_OUT);
            // Only the epoch of the log start offset is missing. Tools ask for that offset all the time, and must
            // work while the store is down.
            if (requested.timestamp() == ListOffsetsRequest.EARLIEST_TIMESTAMP
                    && lookup.find(topic, Uuid.ZERO_UUID, requested.partitionIndex())
                            instanceof PartitionLookup.Found.Local(Partition replica)) {
                late = at(requested, replica.view().startOffset(), ListOffsetsResponse.UNKNOWN_EPOCH);
                timeoutMs = Math.min(timeoutMs, waits.fetchMs().getAsLong());
            }
            var result = new ListOffsetsPartitionResponse().setPartitionIndex(requested.partitionIndex());
            waiting.add(
                    WaitingLookup.after(loading, find, late, Math.min(timeoutMs, Integer.MAX_VALUE), timers, workers)
                            .thenAccept(found -> result.setErrorCode(found.errorCode())
                                    .setTimestamp(found.timestamp())
                                    .setOffset(found.offset())
                                    .setLeaderEpoch(found.leaderEpoch())));
            return result;
        }
    }

    private static void forgetEpochs(List<ListOffsetsTopicResponse> topics) {
        for (ListOffsetsTopicResponse topic : topics) {
            topic.partitions().forEach(partition -> partition.setLeaderEpoch(ListOffsetsResponse.UNKNOWN_EPOCH));
        }
    }

    private static Set<TopicPartition> duplicates(ListOffsetsRequest body) {
        Set<TopicPartition> seen = new HashSet<>();
        Set<TopicPartition> duplicates = new HashSet<>();
        for (ListOffsetsTopic topic : body.data().topics()) {
            for (ListOffsetsPartition partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.partitionIndex());
                if (!seen.add(id)) duplicates.add(id);
            }
        }
        return duplicates;
    }

    private ListOffsetsPartitionResponse offset(
            String topic, ListOffsetsPartition requested, IsolationLevel isolation, short version) {
        if (version < firstVersionWith(requested.timestamp())) return failed(requested, Errors.UNSUPPORTED_VERSION);
        return switch (lookup.find(topic, Uuid.ZERO_UUID, requested.partitionIndex())) {
            case PartitionLookup.Found.Missing(Errors error) -> failed(requested, error);
            case PartitionLookup.Found.Local(Partition replica) -> {
                PartitionView view = replica.view();
                if (!view.leading()) yield failed(requested, Errors.NOT_LEADER_OR_FOLLOWER);
                Errors stale = PartitionLookup.checkEpoch(requested.currentLeaderEpoch(), view.leaderEpoch());
                if (stale != Errors.NONE) yield failed(requested, stale);
                try {
                    yield offset(requested, view, isolation, version);
                } catch (LogDamaged | LogFailure failure) {
                    yield failed(requested, ErrorMapping.of(failure));
                }
            }
        };
    }

    /// Negative timestamps have special meanings, each of which was introduced by a request version.
    private static int firstVersionWith(long timestamp) {
        if (timestamp >= ListOffsetsRequest.EARLIEST_TIMESTAMP) return 0;
        if (timestamp == ListOffsetsRequest.MAX_TIMESTAMP) return 7;
        if (timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP) return 8;
        if (timestamp == ListOffsetsRequest.LATEST_TIERED_TIMESTAMP) return 9;
        if (timestamp == ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP) return 11;
        return Integer.MAX_VALUE;
    }

    private static ListOffsetsPartitionResponse offset(
            ListOffsetsPartition requested, PartitionView view, IsolationLevel isolation, short version) {
        LogView log = view.whole();
        long end = isolation == IsolationLevel.READ_COMMITTED ? view.lastStableOffset() : view.highWatermark();
        long timestamp = requested.timestamp();
        // Until its high watermark reaches the log end offset at its election, a new leader does not know which
        // offsets the previous leader has reported. Offsets must never go backwards.
        Errors notYet =
                version >= FIRST_VERSION_WITH_NOT_AVAILABLE ? Errors.OFFSET_NOT_AVAILABLE : Errors.LEADER_NOT_AVAILABLE;
        if (timestamp == ListOffsetsRequest.LATEST_TIMESTAMP) {
            return view.servesLatest() ? at(requested, end, view.leaderEpoch()) : failed(requested, notYet);
        }
        if (timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP) return atStart(requested, view);
        if (timestamp == ListOffsetsRequest.MAX_TIMESTAMP) {
            return view.servesLatest()
                    ? found(requested, log.maxTimestamp(end).orElse(null))
                    : failed(requested, notYet);
        }
        if (timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP)
            return atOffset(
                    requested, view, Math.max(view.startOffset(), view.log().startOffset()));
        if (timestamp == ListOffsetsRequest.LATEST_TIERED_TIMESTAMP) return atLastTiered(requested, view.remote());
        if (timestamp == ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP) return atNextUpload(requested, view);
        Optional<TimestampAndOffset> found = log.firstAtOrAfter(timestamp, end);
        if (found.isEmpty() && !view.servesLatest()) return failed(requested, notYet);
        return found(requested, found.orElse(null));
    }

    private static ListOffsetsPartitionResponse atStart(ListOffsetsPartition requested, PartitionView view) {
        try {
            return atOffset(requested, view, view.startOffset());
        } catch (LogDamaged manifest) {
            return at(requested, view.startOffset(), ListOffsetsResponse.UNKNOWN_EPOCH);
        }
    }

    private static ListOffsetsPartitionResponse atOffset(
            ListOffsetsPartition requested, PartitionView view, long offset) {
        return at(requested, offset, view.epochAt(offset));
    }

    /// KIP-1005.
    private static ListOffsetsPartitionResponse atLastTiered(ListOffsetsPartition requested, RemotePart remote) {
        if (!remote.isServed() || remote.startOffset() >= remote.endOffset()) return found(requested, null);
        return at(requested, remote.endOffset() - 1, remote.lastEpoch());
    }

    /// KIP-1023.
    private static ListOffsetsPartitionResponse atNextUpload(ListOffsetsPartition requested, PartitionView view) {
        if (!view.tiered()) return found(requested, null);
        long offset = Math.max(view.startOffset(), view.log().startOffset());
        return atOffset(
                requested,
                view,
                view.remote().isServed() ? Math.max(offset, view.remote().endOffset()) : offset);
    }

    private static ListOffsetsPartitionResponse at(ListOffsetsPartition requested, long offset, int epoch) {
        return new ListOffsetsPartitionResponse()
                .setPartitionIndex(requested.partitionIndex())
                .setTimestamp(ListOffsetsResponse.UNKNOWN_TIMESTAMP)
                .setOffset(offset)
                .setLeaderEpoch(epoch);
    }

    private static ListOffsetsPartitionResponse found(
            ListOffsetsPartition requested, @org.jspecify.annotations.Nullable TimestampAndOffset found) {
        ListOffsetsPartitionResponse response =
                new ListOffsetsPartitionResponse().setPartitionIndex(requested.partitionIndex());
        if (found == null) return response;
        return response.setTimestamp(found.timestampMs())
                .setOffset(found.offset())
                .setLeaderEpoch(found.leaderEpoch());
    }

    private static ListOffsetsPartitionResponse failed(ListOffsetsPartition requested, Errors error) {
        return new ListOffsetsPartitionResponse()
                .setPartitionIndex(requested.partitionIndex())
                .setErrorCode(error.code());
    }
}

package io.chronik.links.fetch;

import io.chronik.host.config.HostPort;
import io.chronik.links.source.SourceClient;
import io.chronik.links.source.SourceClient.Purpose;
import io.chronik.links.source.SourceResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;

/// Looks up log start offsets and high watermarks at the source. The lookups that wait for one broker travel in one
/// request, which is always sent after they were asked for.
final class OffsetLookups {
    private static final long MAX_TIMEOUT_MS = 10_000;

    /// `problem` is empty if `offset` is valid.
    record Result(long offset, long sentMs, String problem) {
        boolean isFound() {
            return problem.isEmpty();
        }
    }

    private record Lookup(TopicPartition partition, int leaderEpoch, long timestamp, Consumer<Result> done) {}

    private final SourceClient client;
    private final Map<HostPort, List<Lookup>> waiting = new HashMap<>();

    OffsetLookups(SourceClient client) {
        this.client = client;
    }

    void startOffset(TopicPartition partition, SourceLeader leader, Consumer<Result> done) {
        add(partition, leader, ListOffsetsRequest.EARLIEST_TIMESTAMP, done);
    }

    void endOffset(TopicPartition partition, SourceLeader leader, Consumer<Result> done) {
        add(partition, leader, ListOffsetsRequest.LATEST_TIMESTAMP, done);
    }

    boolean isBusy(HostPort broker) {
        return !client.isIdle(broker, Purpose.OFFSETS);
    }

    private void add(TopicPartition partition, SourceLeader leader, long timestamp, Consumer<Result> done) {
        waiting.computeIfAbsent(leader.broker(), _ -> new ArrayList<>())
                .add(new Lookup(partition, leader.leaderEpoch().orElse(-1), timestamp, done));
    }

    void sendWaiting(long nowMs) {
        waiting.forEach((broker, lookups) -> {
            if (!isBusy(broker)) send(broker, lookups, nowMs);
        });
        waiting.values().removeIf(List::isEmpty);
    }

    /// A request can name a partition only once, so it takes the lookups with the oldest one's timestamp.
    private void send(HostPort broker, List<Lookup> lookups, long nowMs) {
        long timestamp = lookups.getFirst().timestamp();
        List<Lookup> sent =
                lookups.stream().filter(each -> each.timestamp() == timestamp).toList();
        lookups.removeIf(each -> each.timestamp() == timestamp);
        Map<TopicPartition, ListOffsetsPartition> partitions = new HashMap<>();
        for (Lookup lookup : sent) {
            partitions.put(
                    lookup.partition(),
                    new ListOffsetsPartition()
                            .setPartitionIndex(lookup.partition().partition())
                            .setCurrentLeaderEpoch(lookup.leaderEpoch())
                            .setTimestamp(timestamp));
        }
        client.send(
                broker,
                Purpose.OFFSETS,
                ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
                        .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(partitions)),
                Math.min(MAX_TIMEOUT_MS, client.requestTimeoutMs()),
                response -> onResponse(sent, nowMs, response));
    }

    private static void onResponse(List<Lookup> sent, long sentMs, SourceResponse response) {
        switch (response) {
            case SourceResponse.Failed(String cause, boolean _) ->
                sent.forEach(lookup -> lookup.done().accept(new Result(-1, sentMs, cause)));
            case SourceResponse.Received(var body, short _, Runnable release) -> {
                release.run();
                Map<TopicPartition, ListOffsetsPartitionResponse> found = new HashMap<>();
                for (var topic : ((ListOffsetsResponse) body).topics()) {
                    for (var partition : topic.partitions())
                        found.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition);
                }
                sent.forEach(lookup -> lookup.done().accept(result(lookup.partition(), found, sentMs)));
            }
        }
    }

    private static Result result(
            TopicPartition partition, Map<TopicPartition, ListOffsetsPartitionResponse> found, long sentMs) {
        ListOffsetsPartitionResponse response = found.get(partition);
        Errors error = response == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.forCode(response.errorCode());
        if (response != null && error == Errors.NONE && response.offset() >= 0)
            return new Result(response.offset(), sentMs, "");
        Errors cause = error == Errors.NONE ? Errors.OFFSET_NOT_AVAILABLE : error;
        return new Result(-1, sentMs, PartitionErrors.describe(cause, partition.topic()));
    }
}

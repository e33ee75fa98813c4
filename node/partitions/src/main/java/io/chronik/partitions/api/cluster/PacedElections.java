package io.chronik.partitions.api.cluster;

import io.chronik.api.request.ApiHandler;
import io.chronik.api.request.AsyncResponses;
import io.chronik.base.Cap;
import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.MetadataService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ElectLeadersResponse;

/// Handles ElectLeaders. Clients wait for all leader changes that are committed together, so many preferred elections
/// are made in steps, for up to half of the request's timeout. The request itself is the last step.
public record PacedElections(MetadataService metadata, Lane timers) implements ApiHandler {
    private static final Cap STEP = Cap.of("metadata.election-step", 500, 1);
    private static final long PAUSE_MS = 300;

    /// Well below a client's `request.timeout.ms`.
    private static final long MAX_PACED_MS = 12_000;

    @Override
    public void handle(ClientRequest request) {
        AsyncResponses.reply(
                request, elect((ElectLeadersRequestData) request.body().data()), ElectLeadersResponse::new);
    }

    CompletableFuture<ElectLeadersResponseData> elect(ElectLeadersRequestData request) {
        boolean isPreferred = request.electionType() == ElectionType.PREFERRED.value;
        List<List<TopicPartition>> steps = STEP.split(isPreferred ? movable(request, metadata.image()) : List.of());
        long endMs = timers.nowMs() + Math.min(MAX_PACED_MS, request.timeoutMs() / 2);
        return elect(request, steps, endMs, new HashMap<>());
    }

    private CompletableFuture<ElectLeadersResponseData> elect(
            ElectLeadersRequestData request,
            List<List<TopicPartition>> steps,
            long endMs,
            Map<String, Set<Integer>> elected) {
        if (steps.size() <= 1 || timers.nowMs() + PAUSE_MS > endMs)
            return metadata.submit(ControllerRequests.ELECT_LEADERS, request).thenApply(last -> merge(last, elected));
        return metadata.submit(ControllerRequests.ELECT_LEADERS, requestFor(steps.getFirst(), request.timeoutMs()))
                .thenCompose(response -> {
                    noteElected(response, elected);
                    CompletableFuture<Boolean> paused = new CompletableFuture<>();
                    timers.after(PAUSE_MS, () -> paused.complete(true));
                    return paused;
                })
                .thenCompose(_ -> elect(request, steps.subList(1, steps.size()), endMs, elected));
    }

    private static List<TopicPartition> movable(ElectLeadersRequestData request, ClusterImage image) {
        if (request.topicPartitions() == null)
            return image.topicsById().values().stream()
                    .flatMap(topic -> movable(
                            topic, IntStream.range(0, topic.partitions().size()).boxed()))
                    .toList();
        return request.topicPartitions().stream()
                .flatMap(named -> image.topic(named.topic()).stream()
                        .flatMap(topic -> movable(topic, named.partitions().stream())))
                .distinct()
                .toList();
    }

    private static Stream<TopicPartition> movable(TopicImage topic, Stream<Integer> partitions) {
        return partitions
                .filter(index -> index >= 0 && index < topic.partitions().size())
                .filter(index -> {
                    PartitionImage state = topic.partitions().get(index);
                    return state.replicas().indexOf(state.leader()) > 0
                            && state.isr().contains(state.replicas().getFirst());
                })
                .map(index -> new TopicPartition(topic.name(), index));
    }

    private static ElectLeadersRequestData requestFor(List<TopicPartition> partitions, int timeoutMs) {
        ElectLeadersRequestData request = new ElectLeadersRequestData().setTimeoutMs(timeoutMs);
        for (TopicPartition each : partitions) {
            if (request.topicPartitions().find(each.topic()) == null)
                request.topicPartitions().add(new TopicPartitions().setTopic(each.topic()));
            request.topicPartitions().find(each.topic()).partitions().add(each.partition());
        }
        return request;
    }

    private static void noteElected(ElectLeadersResponseData response, Map<String, Set<Integer>> elected) {
        for (ReplicaElectionResult topic : response.replicaElectionResults()) {
            for (PartitionResult result : topic.partitionResult()) {
                if (result.errorCode() == Errors.NONE.code())
                    elected.computeIfAbsent(topic.topic(), _ -> new TreeSet<>()).add(result.partitionId());
            }
        }
    }

    /// The last response leaves out the partitions of the earlier steps, or says that they need no election.
    private static ElectLeadersResponseData merge(ElectLeadersResponseData last, Map<String, Set<Integer>> elected) {
        for (ReplicaElectionResult topic : last.replicaElectionResults()) {
            Set<Integer> earlier = elected.remove(topic.topic());
            if (earlier == null) continue;
            for (PartitionResult result : topic.partitionResult()) {
                if (earlier.remove(result.partitionId()) && result.errorCode() == Errors.ELECTION_NOT_NEEDED.code())
                    result.setErrorCode(Errors.NONE.code()).setErrorMessage(null);
            }
            topic.partitionResult().addAll(successes(earlier));
        }
        elected.forEach((topic, earlier) -> last.replicaElectionResults()
                .add(new ReplicaElectionResult().setTopic(topic).setPartitionResult(successes(earlier))));
        return last;
    }

    private static List<PartitionResult> successes(Set<Integer> partitions) {
        return partitions.stream()
                .map(index -> new PartitionResult().setPartitionId(index).setErrorMessage(null))
                .toList();
    }
}

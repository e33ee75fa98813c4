package io.chronik.groups.api;

import io.chronik.groups.coordinator.Groups;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.AuthorizedOperations;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.common.requests.ConsumerGroupDescribeResponse;
import org.apache.kafka.common.requests.DeleteGroupsRequest;
import org.apache.kafka.common.requests.DeleteGroupsResponse;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;

/// Handles ListGroups, DescribeGroups, ConsumerGroupDescribe and DeleteGroups. Results are in the order of the
/// request.
public record GroupAdminHandlers(CoordinatorTopic offsetsTopic, Groups groups) {

    /// Looking for groups in a cluster that never had one creates nothing.
    void list(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        ListGroupsRequest body = (ListGroupsRequest) request.body();
        call.replyWith(() -> offsetsTopic.image().isEmpty()
                ? CompletableFuture.completedFuture(new ListGroupsResponse(new ListGroupsResponseData()))
                : offsetsTopic
                        .ready()
                        .thenCompose(_ -> groups.listGroups(call.context(), body.data()))
                        .thenApply(ListGroupsResponse::new));
    }

    void describe(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        DescribeGroupsRequestData asked = ((DescribeGroupsRequest) request.body()).data();
        call.replyWith(
                offsetsTopic,
                () -> groups.describeGroups(call.context(), asked.groups()).thenApply(described -> {
                    if (asked.includeAuthorizedOperations()) {
                        described.stream()
                                .filter(group -> group.errorCode() == Errors.NONE.code())
                                .forEach(group -> group.setAuthorizedOperations(AuthorizedOperations.GROUP));
                    }
                    return new DescribeGroupsResponse(new DescribeGroupsResponseData()
                            .setGroups(inOrder(asked.groups(), described, group -> group.groupId())));
                }));
    }

    void consumerGroupDescribe(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        ConsumerGroupDescribeRequestData asked = ((ConsumerGroupDescribeRequest) request.body()).data();
        call.replyWith(
                offsetsTopic,
                () -> groups.consumerGroupDescribe(call.context(), asked.groupIds())
                        .thenApply(described -> {
                            if (asked.includeAuthorizedOperations()) {
                                described.stream()
                                        .filter(group -> group.errorCode() == Errors.NONE.code())
                                        .forEach(group -> group.setAuthorizedOperations(AuthorizedOperations.GROUP));
                            }
                            return new ConsumerGroupDescribeResponse(new ConsumerGroupDescribeResponseData()
                                    .setGroups(inOrder(asked.groupIds(), described, group -> group.groupId())));
                        }));
    }

    void delete(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        DeleteGroupsRequest body = (DeleteGroupsRequest) request.body();
        List<String> groupIds = List.copyOf(new LinkedHashSet<>(body.data().groupsNames()));
        call.replyWith(
                offsetsTopic,
                () -> groups.deleteGroups(call.context(), groupIds)
                        .thenApply(results ->
                                new DeleteGroupsResponse(new DeleteGroupsResponseData().setResults(results))));
    }

    public static <T> List<T> inOrder(List<String> groupIds, List<T> groups, Function<T, String> groupIdOf) {
        Map<String, Integer> positions = new HashMap<>();
        for (String groupId : groupIds) positions.putIfAbsent(groupId, positions.size());
        return groups.stream()
                .sorted(Comparator.comparingInt(group -> positions.getOrDefault(groupIdOf.apply(group), 0)))
                .toList();
    }
}

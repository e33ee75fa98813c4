package io.chronik.groups.api;

import io.chronik.groups.coordinator.Groups;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupResponse;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.requests.SyncGroupResponse;

/// Handles the requests of group members: JoinGroup, SyncGroup, Heartbeat and LeaveGroup for classic groups
/// (KIP-62, KIP-345), and ConsumerGroupHeartbeat for consumer groups (KIP-848).
record MembershipHandlers(CoordinatorTopic offsetsTopic, Groups groups) {
    void join(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        JoinGroupRequest body = (JoinGroupRequest) request.body();
        call.replyWith(
                offsetsTopic,
                () -> groups.joinGroup(call.context(), body.data())
                        .thenCompose(data -> whenVisible(call, body.data().groupId(), data))
                        .thenApply(data -> new JoinGroupResponse(data, call.version())));
    }

    /// The coordinator completes the first join of a group before the record that creates the group is committed, and
    /// until then DescribeGroups would call the group dead. A stable read waits for the writes before it.
    private CompletableFuture<JoinGroupResponseData> whenVisible(
            CoordinatorRequest call, String groupId, JoinGroupResponseData joined) {
        if (joined.generationId() != 1) return CompletableFuture.completedFuture(joined);
        var nothing = new OffsetFetchRequestGroup().setGroupId(groupId).setTopics(List.of());
        return groups.fetchOffsets(call.context(), nothing, true).handle((_, _) -> joined);
    }

    /// From version 5 on the member says which protocol it thinks was chosen (KIP-559).
    void sync(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        SyncGroupRequest body = (SyncGroupRequest) request.body();
        if (!body.areMandatoryProtocolTypeAndNamePresent()) {
            call.reply(Errors.INCONSISTENT_GROUP_PROTOCOL);
            return;
        }
        call.replyWith(
                offsetsTopic,
                () -> groups.syncGroup(call.context(), body.data()).thenApply(SyncGroupResponse::new));
    }

    void heartbeat(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        HeartbeatRequest body = (HeartbeatRequest) request.body();
        call.replyWith(
                offsetsTopic,
                () -> groups.heartbeat(call.context(), body.data()).thenApply(HeartbeatResponse::new));
    }

    /// Before version 3 one member leaves, and its error is the answer's.
    void leave(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        LeaveGroupRequest body = (LeaveGroupRequest) request.body();
        call.replyWith(
                offsetsTopic,
                () -> groups.leaveGroup(call.context(), body.normalizedData())
                        .thenApply(data -> new LeaveGroupResponse(data, call.version())));
    }

    void consumerGroupHeartbeat(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        ConsumerGroupHeartbeatRequest body = (ConsumerGroupHeartbeatRequest) request.body();
        call.replyWith(
                offsetsTopic,
                () -> groups.consumerGroupHeartbeat(call.context(), body.data())
                        .thenApply(ConsumerGroupHeartbeatResponse::new));
    }
}

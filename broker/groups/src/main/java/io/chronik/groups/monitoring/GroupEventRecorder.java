package io.chronik.groups.monitoring;

import static java.util.Objects.requireNonNullElse;

import io.chronik.admin.group.GroupHistory;
import io.chronik.admin.group.ResetMark;
import io.chronik.groups.monitoring.GroupTimeline.Member;
import io.chronik.net.ClientRequest;
import io.chronik.net.DelegatingRequest;
import io.chronik.protocol.ChronikTaggedField;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;

/// Observes a group request and its response, and records the outcome in the group's timeline. It runs after
/// authorization. It changes a response only to add the timeline to DescribeGroups, if the client asks for that.
public final class GroupEventRecorder extends DelegatingRequest {
    private static final Map<Errors, String> FENCINGS = Map.of(
            Errors.FENCED_INSTANCE_ID, "another consumer has taken its group.instance.id",
            Errors.UNRELEASED_INSTANCE_ID, "another consumer still has its group.instance.id",
            Errors.FENCED_MEMBER_EPOCH, "its member epoch is stale: it must release its partitions and rejoin",
            Errors.ILLEGAL_GENERATION, "it has missed a rebalance",
            Errors.UNKNOWN_MEMBER_ID, "it came back after the coordinator had removed it");

    private static final Set<Byte> TOPIC_PROBLEMS = Set.of(
            Status.MISSING_SOURCE_TOPICS.code(),
            Status.INCORRECTLY_PARTITIONED_TOPICS.code(),
            Status.MISSING_INTERNAL_TOPICS.code());

    private final GroupTimelines timelines;

    public GroupEventRecorder(ClientRequest request, GroupTimelines timelines) {
        super(request);
        this.timelines = timelines;
    }

    @Override
    public void reply(AbstractResponse response) {
        ApiMessage asked = body().data();
        long nowMs = System.currentTimeMillis();
        switch (response.data()) {
            case JoinGroupResponseData answer -> onJoin((JoinGroupRequestData) asked, answer, nowMs);
            case HeartbeatResponseData answer -> onHeartbeat((HeartbeatRequestData) asked, answer, nowMs);
            case LeaveGroupResponseData answer -> onLeave(((LeaveGroupRequest) body()).normalizedData(), answer, nowMs);
            case ConsumerGroupHeartbeatResponseData answer ->
                onConsumerHeartbeat((ConsumerGroupHeartbeatRequestData) asked, answer, nowMs);
            case StreamsGroupHeartbeatResponseData answer ->
                onStreamsHeartbeat((StreamsGroupHeartbeatRequestData) asked, answer, nowMs);
            case OffsetCommitResponseData _ -> onCommit((OffsetCommitRequestData) asked, response, nowMs);
            case DescribeGroupsResponseData answer
            when answer.groups().size() == 1 && ChronikTaggedField.isRequestedIn(asked) -> {
                var group = answer.groups().getFirst();
                ChronikTaggedField.put(
                        group,
                        timelines
                                .find(group.groupId())
                                .map(GroupTimeline::history)
                                .orElse(GroupHistory.NONE));
            }
            default -> {}
        }
        super.reply(response);
    }

    private void onJoin(JoinGroupRequestData asked, JoinGroupResponseData answer, long nowMs) {
        if (!isTaken(asked.groupId(), asked.memberId(), answer.errorCode(), nowMs)) return;
        String reason = requireNonNullElse(asked.reason(), "");
        // The second half of every first join (KIP-394) says only that it is that.
        boolean tells = !reason.isEmpty() && !reason.contains(answer.memberId());
        timelines
                .of(asked.groupId())
                .onJoined(
                        member(answer.memberId()),
                        "generation " + answer.generationId() + (tells ? ": " + reason : ""),
                        nowMs);
    }

    private void onHeartbeat(HeartbeatRequestData asked, HeartbeatResponseData answer, long nowMs) {
        if (answer.errorCode() == Errors.REBALANCE_IN_PROGRESS.code()
                || isTaken(asked.groupId(), asked.memberId(), answer.errorCode(), nowMs))
            timelines.of(asked.groupId()).onHeard(member(asked.memberId()), nowMs);
    }

    private void onLeave(LeaveGroupRequestData asked, LeaveGroupResponseData answer, long nowMs) {
        if (answer.errorCode() != Errors.NONE.code()) return;
        for (int i = 0; i < asked.members().size(); i++) {
            if (i < answer.members().size() && answer.members().get(i).errorCode() != Errors.NONE.code()) continue;
            var leaving = asked.members().get(i);
            String id = leaving.memberId().isEmpty()
                    ? requireNonNullElse(leaving.groupInstanceId(), "")
                    : leaving.memberId();
            timelines.of(asked.groupId()).onLeft(member(id), requireNonNullElse(leaving.reason(), ""), nowMs);
        }
    }

    private void onConsumerHeartbeat(
            ConsumerGroupHeartbeatRequestData asked, ConsumerGroupHeartbeatResponseData answer, long nowMs) {
        if (!isTaken(asked.groupId(), asked.memberId(), answer.errorCode(), nowMs)) return;
        Member member = member(requireNonNullElse(answer.memberId(), asked.memberId()));
        onEpoch(timelines.of(asked.groupId()), member, asked.memberEpoch(), answer.memberEpoch(), nowMs);
    }

    /// Only heartbeats say why a streams group gets no tasks, so the timeline keeps that for operators.
    private void onStreamsHeartbeat(
            StreamsGroupHeartbeatRequestData asked, StreamsGroupHeartbeatResponseData answer, long nowMs) {
        if (!isTaken(asked.groupId(), asked.memberId(), answer.errorCode(), nowMs)) return;
        GroupTimeline timeline = timelines.of(asked.groupId());
        Member member = member(asked.memberId());
        onEpoch(timeline, member, asked.memberEpoch(), answer.memberEpoch(), nowMs);
        if (answer.status() == null || asked.memberEpoch() < 0) return;
        timeline.onWaiting(
                member,
                answer.status().stream()
                        .filter(status -> TOPIC_PROBLEMS.contains(status.statusCode()))
                        .map(status -> status.statusDetail())
                        .collect(Collectors.joining("; ")),
                nowMs);
    }

    /// Consumer groups and streams groups have the same special epochs.
    private static void onEpoch(GroupTimeline timeline, Member member, int sentEpoch, int newEpoch, long nowMs) {
        switch (sentEpoch) {
            case ConsumerGroupHeartbeatRequest.JOIN_GROUP_MEMBER_EPOCH ->
                timeline.onJoined(member, "epoch " + newEpoch, nowMs);
            case ConsumerGroupHeartbeatRequest.LEAVE_GROUP_MEMBER_EPOCH ->
                timeline.onLeft(member, "it has closed, unsubscribed, or not polled in time", nowMs);
            case ConsumerGroupHeartbeatRequest.LEAVE_GROUP_STATIC_MEMBER_EPOCH ->
                timeline.onLeft(member, "its partitions wait for its group.instance.id", nowMs);
            default -> timeline.onHeard(member, nowMs);
        }
    }

    private void onCommit(OffsetCommitRequestData asked, AbstractResponse answer, long nowMs) {
        if (!asked.memberId().isEmpty()) return;
        List<ResetMark> marks = asked.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(commit -> ResetMark.of(commit.committedOffset(), commit.committedMetadata()).stream())
                .toList();
        if (marks.isEmpty() || !answer.errorCounts().containsKey(Errors.NONE)) return;
        long again = 0;
        long skipped = 0;
        for (ResetMark mark : marks) {
            long ahead = mark.to() - requireNonNullElse(mark.from(), mark.to());
            again += Math.max(0, -ahead);
            skipped += Math.max(0, ahead);
        }
        timelines
                .of(asked.groupId())
                .onReset(
                        member(""),
                        "by " + connection().principal() + ": " + again + " to be read again, " + skipped + " skipped",
                        nowMs);
    }

    /// A refusal that ends a membership is written down.
    private boolean isTaken(String group, String memberId, short errorCode, long nowMs) {
        String fencing = FENCINGS.get(Errors.forCode(errorCode));
        if (fencing != null)
            timelines.find(group).ifPresent(timeline -> timeline.onFenced(member(memberId), fencing, nowMs));
        return errorCode == Errors.NONE.code();
    }

    private Member member(String id) {
        return new Member(
                id,
                requireNonNullElse(header().clientId(), ""),
                connection().peer().getHostAddress());
    }
}

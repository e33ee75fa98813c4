package io.chronik.simulator.client;

import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.Oracle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/// Consumers that join one group (KIP-848), leave it or crash, so that the real coordinator rebalances all topics.
///
/// - G5: no two members own a partition while both their sessions last, and a member's epoch never goes back.
/// - G6: once the faults end, all members reach the same epoch, and every partition has an owner.
public final class GroupMembers implements Activity {
    public static final int SESSION_MS = 500;
    private static final String GROUP = "members";
    private static final int ADDRESS = 10_000;

    private final Cluster cluster;
    private final SeededRandom chance;
    private final List<Member> members = new ArrayList<>();
    private final Map<Uuid, Member> owners = new HashMap<>();
    private int joinCount;

    public GroupMembers(Cluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance("group members");
    }

    @Override
    public void start() {
        join();
        cluster.every(200, chance, () -> {
            if (members.size() > chance.between(1, 3)) chance.pick(members).leave();
            else join();
        });
    }

    private void join() {
        members.add(new Member());
        members.getLast().heartbeat();
    }

    @Override
    public void awaitProgress() {
        cluster.awaitThat(
                "G6: the group does not become stable",
                () -> members.stream().allMatch(member -> member.epoch == members.getFirst().epoch)
                        && members.stream()
                                        .mapToInt(member -> member.owned.size())
                                        .sum()
                                == cluster.topics().dataCount());
    }

    @Override
    public void stopClients() {
        List.copyOf(members).forEach(Member::leave);
    }

    private final class Member {
        final String id = "member-" + ++joinCount;
        final CoordinatorLink coordinator =
                new CoordinatorLink(cluster, chance, ADDRESS + joinCount, CoordinatorType.GROUP, GROUP);
        /// Each topic has one partition.
        List<Uuid> owned = List.of();
        int epoch;
        long sessionEndMs;

        void leave() {
            members.remove(this);
            owned = List.of();
            if (chance.percent(30)) coordinator.end();
        }

        void heartbeat() {
            var request = new ConsumerGroupHeartbeatRequestData()
                    .setGroupId(GROUP)
                    .setMemberId(id)
                    .setMemberEpoch(members.contains(this) ? epoch : -1)
                    .setRebalanceTimeoutMs(60_000)
                    .setSubscribedTopicNames(IntStream.range(0, cluster.topics().dataCount())
                            .mapToObj(cluster.topics()::name)
                            .toList())
                    .setTopicPartitions(owned.stream()
                            .map(topic ->
                                    new TopicPartitions().setTopicId(topic).setPartitions(List.of(0)))
                            .toList());
            long sentMs = cluster.time().nowMs();
            coordinator.ask(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, request, (error, response) -> {
                if (!members.contains(this)) return;
                if (error == Errors.NONE) onResponse((ConsumerGroupHeartbeatResponseData) response.data(), sentMs);
                else {
                    leave();
                    join();
                }
                cluster.time().afterMs(chance.between(10, 80), this::heartbeat);
            });
        }

        void onResponse(ConsumerGroupHeartbeatResponseData response, long sentMs) {
            // A replaced coordinator responds from its memory, and extends no session.
            if (!coordinator.isConnectedTo(
                    cluster.state(cluster.topics().indexOfGroup(GROUP)).leader())) return;
            Oracle.check(response.memberEpoch() >= epoch, "G5: %s follows epoch %d", response, epoch);
            epoch = response.memberEpoch();
            sessionEndMs = sentMs + SESSION_MS;
            if (response.assignment() != null)
                owned = response.assignment().topicPartitions().stream()
                        .map(topic -> topic.topicId())
                        .toList();
            for (Uuid topic : owned) {
                Member former = owns(topic) ? owners.put(topic, this) : null;
                if (former == null || former.equals(this)) continue;
                Oracle.check(!former.owns(topic), "G5: %s and %s own %s", id, former.id, topic);
                cluster.reached().add(Milestone.PARTITION_CHANGED_OWNER);
            }
        }

        boolean owns(Uuid topic) {
            return owned.contains(topic) && cluster.time().nowMs() < sessionEndMs;
        }
    }
}

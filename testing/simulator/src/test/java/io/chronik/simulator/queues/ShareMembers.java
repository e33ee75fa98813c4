package io.chronik.simulator.queues;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedTopics;
import io.chronik.simulator.client.CoordinatorLink;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.queues.model.QueueOracle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/// The workers as members of the group: they join, send heartbeats, and leave or crash.
///
/// Q19: a partition is assigned only when its state is committed. Once the faults end, every member has all partitions.
final class ShareMembers {
    private static final int ADDRESS = 11_000;
    private static final int VERSION = 1;
    private static final int JOINING_EPOCH = 0;
    private static final int LEAVING_EPOCH = -1;
    private static final Set<Errors> JOIN_AGAIN =
            Set.of(Errors.UNKNOWN_MEMBER_ID, Errors.FENCED_MEMBER_EPOCH, Errors.GROUP_ID_NOT_FOUND);

    private final Cluster cluster;
    private final SimulatedTopics topics;
    private final QueueOracle oracle;
    private final SeededRandom chance;
    private final List<Member> members = new ArrayList<>();
    private boolean isPaused;
    private boolean hasTakenUpTopics;

    ShareMembers(Cluster cluster, QueueOracle oracle) {
        this.cluster = cluster;
        this.topics = cluster.topics();
        this.oracle = oracle;
        this.chance = cluster.chance("share members");
    }

    /// During a pause, the member waits before it joins.
    Membership join(String memberId) {
        Member member = new Member(memberId);
        members.add(member);
        member.heartbeat();
        return member;
    }

    /// Ends all members. Most of them say so.
    void pause() {
        cluster.trace("the workers stop");
        isPaused = true;
        for (Member member : List.copyOf(members)) {
            if (chance.percent(90)) member.leave();
            else member.crash();
        }
    }

    void resume() {
        cluster.trace("the workers start");
        isPaused = false;
    }

    boolean isPaused() {
        return isPaused;
    }

    /// Whether some member has been assigned all partitions that the cluster began with.
    boolean hasTakenUpTopics() {
        return hasTakenUpTopics;
    }

    Optional<?> anyLackingPartition() {
        return members.stream()
                .filter(member -> member.assigned.size() < topics.dataCount())
                .map(member -> member.id + " has " + member.assigned)
                .findFirst();
    }

    private CoordinatorLink newLink() {
        return new CoordinatorLink(cluster, chance, ADDRESS, CoordinatorType.GROUP, SimulatedQueue.GROUP);
    }

    private final class Member implements Membership {
        private final String id;
        private final CoordinatorLink coordinator = newLink();
        private State state = State.ACTIVE;
        private List<Integer> assigned = List.of();
        private int epoch = JOINING_EPOCH;

        Member(String id) {
            this.id = id;
        }

        @Override
        public State state() {
            return state;
        }

        @Override
        public List<Integer> assigned() {
            return assigned;
        }

        /// It always names its topics, so that the response repeats an assignment that was lost.
        void heartbeat() {
            if (state != State.ACTIVE) return;
            if (isPaused) {
                cluster.time().afterMs(chance.between(1, 40), this::heartbeat);
                return;
            }
            List<String> names = IntStream.range(0, topics.dataCount())
                    .mapToObj(topics::name)
                    .distinct()
                    .toList();
            var request = request(epoch).setSubscribedTopicNames(names);
            coordinator.ask(ApiKeys.SHARE_GROUP_HEARTBEAT, VERSION, request, (error, response) -> {
                check(error == Errors.NONE || JOIN_AGAIN.contains(error), "G3: a heartbeat fails: %s", response);
                if (error == Errors.NONE) onResponse((ShareGroupHeartbeatResponseData) response.data());
                else epoch = JOINING_EPOCH;
                cluster.time().afterMs(chance.between(40, 160), this::heartbeat);
            });
        }

        private void onResponse(ShareGroupHeartbeatResponseData response) {
            epoch = response.memberEpoch();
            if (response.assignment() == null) return;
            assigned = response.assignment().topicPartitions().stream()
                    .flatMap(topic -> topic.partitions().stream()
                            .map(number -> topics.index(new TopicIdPartition(topic.topicId(), number, ""))))
                    .sorted()
                    .toList();
            cluster.trace("%s has the partitions %s in epoch %d", id, assigned, epoch);
            for (int partition : assigned)
                check(oracle.hasState(partition), "Q19: %s gets partition %d, which has no state", id, partition);
            if (hasTakenUpTopics
                    || !IntStream.range(0, topics.dataCount())
                            .allMatch(index -> topics.isAdded(index) || assigned.contains(index))) return;
            hasTakenUpTopics = true;
            oracle.onGroupCreated();
        }

        void leave() {
            end(State.LEFT);
            newLink().ask(ApiKeys.SHARE_GROUP_HEARTBEAT, VERSION, request(LEAVING_EPOCH), (_, _) -> {});
        }

        @Override
        public void crash() {
            end(State.CRASHED);
        }

        private void end(State last) {
            state = last;
            coordinator.end();
            members.remove(this);
        }

        private ShareGroupHeartbeatRequestData request(int memberEpoch) {
            return new ShareGroupHeartbeatRequestData()
                    .setGroupId(SimulatedQueue.GROUP)
                    .setMemberId(id)
                    .setMemberEpoch(memberEpoch);
        }
    }
}

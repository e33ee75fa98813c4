package io.chronik.groups.coordinator.assignment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.api.assignor.GroupAssignment;
import org.apache.kafka.coordinator.group.api.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.assignor.MemberAssignment;
import org.apache.kafka.coordinator.group.api.assignor.ShareGroupPartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;

/// Gives each member of a share group all partitions of its topics. A worker that hangs goes on sending heartbeats,
/// so a partition that only it had would stall while the others are idle. Stateless.
public final class SharingAssignor implements ShareGroupPartitionAssignor {
    /// It takes the place of Kafka's assignor of this name.
    public static final String NAME = "simple";

    /// Each pair of a member and a partition takes memory, and work in every fetch. A topic that would have more
    /// pairs gives each partition to only some of its members.
    private static final int MAX_PAIRS = 4_096;

    private static final int MIN_SHARERS = 3;

    private record Assigned(Map<Uuid, Set<Integer>> partitions) implements MemberAssignment {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public GroupAssignment assign(GroupSpec group, SubscribedTopicDescriber topics) {
        Map<String, MemberAssignment> members = new HashMap<>();
        Map<Uuid, List<Assigned>> subscribers = new HashMap<>();
        for (String memberId : new TreeSet<>(group.memberIds())) {
            Assigned assigned = new Assigned(new HashMap<>());
            members.put(memberId, assigned);
            for (Uuid topicId : group.memberSubscription(memberId).subscribedTopicIds())
                subscribers.computeIfAbsent(topicId, _ -> new ArrayList<>()).add(assigned);
        }
        subscribers.forEach((topicId, sharing) -> share(
                topicId,
                IntStream.range(0, topics.numPartitions(topicId))
                        .filter(partition -> group.isPartitionAssignable(topicId, partition))
                        .toArray(),
                sharing));
        return new GroupAssignment(members);
    }

    /// The members form a ring, and each partition gets a stretch of it. A member that joins shifts that by one.
    private static void share(Uuid topicId, int[] partitions, List<Assigned> members) {
        if (partitions.length == 0) return;
        int needed = Math.max(MIN_SHARERS, Math.ceilDiv(members.size(), partitions.length));
        int sharers = Math.min(members.size(), Math.max(needed, MAX_PAIRS / partitions.length));
        for (int index = 0; index < partitions.length; index++) {
            int first = (int) ((long) index * members.size() / partitions.length);
            for (int next = first; next < first + sharers; next++)
                members.get(next % members.size())
                        .partitions
                        .computeIfAbsent(topicId, _ -> new HashSet<>())
                        .add(partitions[index]);
        }
    }
}

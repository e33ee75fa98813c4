package io.chronik.groups.coordinator.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;
import org.apache.kafka.coordinator.group.api.assignor.SubscriptionType;
import org.apache.kafka.coordinator.group.modern.Assignment;
import org.apache.kafka.coordinator.group.modern.GroupSpecImpl;
import org.apache.kafka.coordinator.group.modern.MemberSubscriptionAndAssignmentImpl;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharingAssignorTest {
    private static final Uuid JOBS = new Uuid(1, 1);

    private record Topics(int partitionCount) implements SubscribedTopicDescriber {
        @Override
        public int numPartitions(Uuid topicId) {
            return partitionCount;
        }

        @Override
        public Set<String> racksForPartition(Uuid topicId, int partition) {
            return Set.of();
        }
    }

    /// The topic's last partition has no state yet.
    @ParameterizedTest
    @CsvSource({"1, 5, 1", "2, 2, 2", "64, 64, 64", "200, 100, 40", "10, 5000, 3"})
    void noPartitionDependsOnOneMemberAndNoMemberIsIdle(int memberCount, int partitionCount, long sharers) {
        Map<String, MemberSubscriptionAndAssignmentImpl> members = new HashMap<>();
        for (int i = 0; i < memberCount; i++)
            members.put(
                    "m" + i,
                    new MemberSubscriptionAndAssignmentImpl(
                            Optional.empty(), Optional.empty(), Set.of(JOBS), Assignment.EMPTY));
        Set<Integer> ready = IntStream.range(0, partitionCount).boxed().collect(Collectors.toSet());
        var group =
                new GroupSpecImpl(members, SubscriptionType.HOMOGENEOUS, Map.of(), Optional.of(Map.of(JOBS, ready)));

        var assigned = new SharingAssignor()
                .assign(group, new Topics(partitionCount + 1)).members().values().stream()
                        .map(member -> member.partitions().getOrDefault(JOBS, Set.of()))
                        .toList();

        var counts = assigned.stream()
                .flatMap(Set::stream)
                .collect(Collectors.groupingBy(partition -> partition, Collectors.counting()));
        assertThat(assigned).hasSize(memberCount).noneMatch(Set::isEmpty);
        assertThat(counts.keySet()).isEqualTo(ready);
        assertThat(Set.copyOf(counts.values())).containsExactly(sharers);
    }
}

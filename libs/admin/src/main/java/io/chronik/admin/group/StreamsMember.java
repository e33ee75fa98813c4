package io.chronik.admin.group;

import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment.TaskIds;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.jspecify.annotations.Nullable;

/// A stream thread and its tasks. A task is named as Kafka Streams names it: `1_3` is partition 3 of subtopology 1.
///
/// @param processId the same for all threads of one instance of the application
/// @param endpoint its `application.server`, for interactive queries
public record StreamsMember(
        String memberId,
        @Nullable String instanceId,
        String clientId,
        String host,
        String processId,
        @Nullable String endpoint,
        List<String> activeTasks,
        List<String> standbyTasks,
        List<String> warmupTasks) {

    static StreamsMember of(StreamsGroupMemberDescription member) {
        return new StreamsMember(
                member.memberId(),
                member.instanceId().orElse(null),
                member.clientId(),
                member.clientHost(),
                member.processId(),
                member.userEndpoint().map(at -> at.host() + ":" + at.port()).orElse(null),
                names(member.assignment().activeTasks()),
                names(member.assignment().standbyTasks()),
                names(member.assignment().warmupTasks()));
    }

    private static List<String> names(List<TaskIds> tasks) {
        return tasks.stream()
                .sorted(Comparator.comparing(TaskIds::subtopologyId, TopologyGraph.BY_NUMBER))
                .flatMap(ids ->
                        ids.partitions().stream().sorted().map(partition -> ids.subtopologyId() + "_" + partition))
                .toList();
    }
}

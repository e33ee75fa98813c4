package io.chronik.groups.coordinator;

import io.chronik.groups.coordinator.GroupLedger.Part;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue;
import org.apache.kafka.coordinator.group.streams.StreamsCoordinatorRecordHelpers;
import org.apache.kafka.coordinator.group.streams.StreamsGroupHeartbeatResult;

/// Works out what a request adds to a streams group, and has [GroupAdmission] admit it. Any thread.
///
/// Two things take memory without a record, and are entered into the ledger here: the task offsets that members
/// report, and the group's first assignment, which a timer computes some time after the heartbeats.
record StreamsAdmission(GroupAdmission admission) {
    CompletableFuture<StreamsGroupHeartbeatResult> heartbeat(
            StreamsGroupHeartbeatRequestData request,
            String clientId,
            Supplier<CompletableFuture<StreamsGroupHeartbeatResult>> heartbeat) {
        String groupId = request.groupId();
        GroupLedger ledger = admission.ledgerOf(groupId);
        if (ledger == null || request.memberEpoch() < 0) return heartbeat.get();
        StreamsGroupTopologyValue topology =
                ledger.topology(groupId).map(StoredTopology::value).orElse(null);
        long growth = Math.max(
                0,
                StreamsCosts.member(request, clientId) - ledger.bytesOf(groupId, Part.MEMBER.key(request.memberId())));
        if (topology == null) {
            // Without a topology, the coordinator rejects the request or does not know the group.
            if (request.topology() == null) return heartbeat.get();
            topology = StreamsCoordinatorRecordHelpers.convertToStreamsGroupTopologyRecord(request.topology());
            growth += StreamsCosts.GROUP_BYTES + StreamsCosts.topology(topology);
        }
        long tasksBytes = StreamsCosts.tasks(topology, admission.image());
        Map<Long, Long> offsets = taskOffsets(request);
        // Partitions that are added to a source topic multiply with the subtopologies that read it.
        growth += ledger.wasAssigned(groupId)
                ? Math.max(0, tasksBytes - ledger.bytesOf(groupId))
                : tasksBytes - ledger.bytesOf(groupId, Part.EXPECTED_TASKS.key(""));
        for (var part : offsets.entrySet()) growth += part.getValue() - ledger.bytesOf(groupId, part.getKey());
        return admission.admit(
                ledger,
                groupId,
                "A member of",
                growth,
                () -> heartbeat.get().thenApply(result -> {
                    if (result.data().errorCode() == Errors.NONE.code())
                        ledger.onStreamsHeartbeat(groupId, request.memberId(), offsets, tasksBytes);
                    return result;
                }));
    }

    /// Bytes by key in the ledger. A list that is null has not changed.
    private static Map<Long, Long> taskOffsets(StreamsGroupHeartbeatRequestData request) {
        Map<Long, Long> parts = new HashMap<>();
        if (request.taskOffsets() != null)
            parts.put(Part.TASK_OFFSETS.key(request.memberId()), StreamsCosts.taskOffsets(request.taskOffsets()));
        if (request.taskEndOffsets() != null)
            parts.put(
                    Part.TASK_END_OFFSETS.key(request.memberId()), StreamsCosts.taskOffsets(request.taskEndOffsets()));
        return parts;
    }

    <T> CompletableFuture<T> description(String groupId, int sizeBytes, Supplier<CompletableFuture<T>> store) {
        GroupLedger ledger = admission.ledgerOf(groupId);
        if (ledger == null) return store.get();
        int storedBytes =
                ledger.topology(groupId).map(StoredTopology::descriptionBytes).orElse(0);
        return admission.admit(ledger, groupId, "The topology description of", sizeBytes - storedBytes, store);
    }
}

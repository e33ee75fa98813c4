package io.chronik.queues.runtime;

import io.chronik.base.Lane;
import io.chronik.base.MemoryPool;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/// The loaded share partitions of the groups that share one lane. Only [#lane] may be called from elsewhere.
public final class ShareShard {
    private static final long SWEEP_MS = 2_000;

    /// The heap of a share partition's runtime, apart from its state machine and what it has read.
    private static final int LEADER_BYTES = 2_000;

    /// A share partition that is loaded or loading, or why there can be none here.
    public sealed interface Opened {
        record Leading(SharePartitionLeader leader) implements Opened {}

        record Rejected(ApiError error) implements Opened {}
    }

    private final RuntimeContext context;
    private final Lane lane;
    private final Alarm sweeps;
    private final Map<String, Map<PartitionId, SharePartitionLeader>> groups = new LinkedHashMap<>();
    private boolean closed;

    ShareShard(RuntimeContext context, Lane lane) {
        this.context = context;
        this.lane = lane;
        this.sweeps = new Alarm(lane, this::sweep);
    }

    public Lane lane() {
        return lane;
    }

    /// The settings of a group that do not depend on a topic.
    public CurrentConfig configOf(String groupId) {
        return new CurrentConfig(context, groupId, "");
    }

    /// Null if the share partition is neither loaded nor loading.
    public @Nullable SharePartitionLeader find(String groupId, PartitionId id) {
        Map<PartitionId, SharePartitionLeader> ofGroup = groups.get(groupId);
        SharePartitionLeader leader = ofGroup == null ? null : ofGroup.get(id);
        return leader == null || leader.closedBecause() != null ? null : leader;
    }

    /// Finds the share partition, or begins to load it.
    public Opened open(String groupId, PartitionId id) {
        SharePartitionLeader known = find(groupId, id);
        if (known != null) return new Opened.Leading(known);
        return switch (context.partitions().find(id.topicId(), id.partition())) {
            case PartitionLookup.Found.Missing(Errors error) -> new Opened.Rejected(new ApiError(error, null));
            case PartitionLookup.Found.Local local -> load(groupId, id, local.readOnly());
        };
    }

    /// Whether this node leads the topic partition.
    public boolean leads(PartitionId id) {
        return context.partitions().find(id.topicId(), id.partition()) instanceof PartitionLookup.Found.Local local
                && local.readOnly().view().leading();
    }

    /// The memory's reserve is for this, so that a large backlog in one partition does not keep others from loading.
    private Opened load(String groupId, PartitionId id, ReadOnlyReplica replica) {
        PartitionView view = replica.view();
        if (closed || !view.leading()) return new Opened.Rejected(SharePartitionLeader.NOT_LEADER);
        MemoryPool memory = context.memory();
        long bytes = LEADER_BYTES + 2L * groupId.length();
        if (!memory.fitsInReserve(bytes, 1)) {
            // Consumers treat the usual POLICY_VIOLATION as fatal here. They log this error, and try again.
            String message = memory.reject("A share partition", bytes).getMessage();
            return new Opened.Rejected(new ApiError(Errors.UNKNOWN_SERVER_ERROR, message));
        }
        memory.add(bytes);
        CurrentConfig config = new CurrentConfig(context, groupId, replica.id().topic());
        Leadership leadership = new Leadership(context, lane, groupId, replica, view.leaderEpoch(), config);
        SharePartitionLeader leader = new SharePartitionLeader(leadership, () -> forget(groupId, id, bytes));
        groups.computeIfAbsent(groupId, _ -> new LinkedHashMap<>()).put(id, leader);
        sweeps.ringWithin(Math.min(SWEEP_MS, context.idleMs()));
        leader.load();
        return new Opened.Leading(leader);
    }

    private void forget(String groupId, PartitionId id, long bytes) {
        context.memory().add(-bytes);
        groups.computeIfPresent(groupId, (_, ofGroup) -> {
            ofGroup.remove(id);
            return ofGroup.isEmpty() ? null : ofGroup;
        });
    }

    /// Makes all records that a member holds on this node available again.
    public void release(String groupId, String memberId, boolean usesAttempt) {
        for (SharePartitionLeader leader :
                List.copyOf(groups.getOrDefault(groupId, Map.of()).values())) leader.release(memberId, usesAttempt);
    }

    /// The node has kept a member waiting, which must not cost it any of its locks here.
    public void extendLocks(String groupId, String memberId, long waitedMs) {
        groups.getOrDefault(groupId, Map.of()).values().forEach(leader -> leader.extendLocks(memberId, waitedMs));
    }

    /// A copy, so the caller may close share partitions and load others.
    List<SharePartitionLeader> leaders(Predicate<String> groupIds) {
        return groups.entrySet().stream()
                .filter(group -> groupIds.test(group.getKey()))
                .flatMap(group -> group.getValue().values().stream())
                .toList();
    }

    List<PartitionStatus> statuses() {
        return leaders(_ -> true).stream()
                .flatMap(leader -> leader.peek().stream())
                .toList();
    }

    private void sweep() {
        leaders(_ -> true).forEach(SharePartitionLeader::sweep);
        if (!groups.isEmpty()) sweeps.ringWithin(Math.min(SWEEP_MS, context.idleMs()));
    }

    void close() {
        closed = true;
        sweeps.cancel();
        leaders(_ -> true).forEach(leader -> leader.close(SharePartitionLeader.NOT_LEADER));
    }
}

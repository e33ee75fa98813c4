package io.chronik.groups.coordinator;

import io.chronik.base.MemoryLimit;
import io.chronik.base.MemoryPool;
import io.chronik.groups.coordinator.GroupLedger.Part;
import io.chronik.metadata.ClusterImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;
import org.jspecify.annotations.Nullable;

/// Admits the requests that add to a group against the memory limit, and fails the others with
/// `PolicyViolationException`. What a request may add is reserved until it is answered, by when the [GroupLedger] has
/// it.
///
/// A new group must fit under the limit. An existing one may grow into the reserve above it, so that its consumers can
/// restart and commit. A large one gets only half of the reserve, so that one runaway group leaves room for the others.
/// Any thread.
final class GroupAdmission {
    /// A group is large from this fraction of the limit on.
    private static final double LARGE_GROUP = 1.0 / 16;

    private final GroupLedgers ledgers;
    private final MemoryPool pool;
    private final int partitionCount;
    private final Timer timer;
    /// Member ids that were handed out (KIP-394). The coordinator keeps each until it joins or its session times out.
    private final Map<String, PendingId> pendingIds = new ConcurrentHashMap<>();
    /// What they take, by group.
    private final Map<String, Long> pendingBytes = new ConcurrentHashMap<>();
    /// Consumer groups whose assignment is reserved by a request in flight.
    private final Set<String> beingAssigned = ConcurrentHashMap.newKeySet();
    private volatile ClusterImage image = ClusterImage.EMPTY;

    GroupAdmission(GroupLedgers ledgers, int partitionCount, Timer timer) {
        this.ledgers = ledgers;
        this.pool = ledgers.pool();
        this.partitionCount = partitionCount;
        this.timer = timer;
    }

    void onImage(ClusterImage next) {
        image = next;
    }

    ClusterImage image() {
        return image;
    }

    /// The coordinator has stopped, and its timer with it.
    void close() {
        pendingIds.keySet().forEach(this::releasePendingId);
    }

    CompletableFuture<JoinGroupResponseData> join(
            JoinGroupRequestData request, String clientId, Supplier<CompletableFuture<JoinGroupResponseData>> join) {
        String groupId = request.groupId();
        GroupLedger ledger = ledgerOf(groupId);
        if (ledger == null) return join.get();
        long idBytes = GroupCosts.member(groupId, request.memberId(), request.groupInstanceId(), clientId);
        long memberBytes = idBytes
                + request.protocols().stream()
                        .mapToLong(protocol -> GroupCosts.protocol(protocol.name(), protocol.metadata()))
                        .sum();
        releasePendingId(request.memberId());
        long growth = memberBytes - ledger.bytesOf(groupId, Part.MEMBER.key(request.memberId()));
        return admit(
                ledger,
                groupId,
                "A member of",
                growth,
                () -> join.get().thenApply(response -> {
                    if (response.errorCode() == Errors.NONE.code())
                        ledger.onJoined(groupId, response.memberId(), response.generationId(), memberBytes);
                    else if (response.errorCode() == Errors.MEMBER_ID_REQUIRED.code())
                        keepPendingId(groupId, response.memberId(), idBytes, request.sessionTimeoutMs());
                    return response;
                }));
    }

    <T> CompletableFuture<T> sync(SyncGroupRequestData request, Supplier<CompletableFuture<T>> sync) {
        String groupId = request.groupId();
        GroupLedger ledger = ledgerOf(groupId);
        if (ledger == null || ledger.bytesOf(groupId) == 0) return sync.get();
        long bytes = request.assignments().stream()
                .mapToLong(member -> member.assignment().length)
                .sum();
        return admit(ledger, groupId, "The assignment of", bytes - ledger.bytesOf(groupId, Part.GROUP.key("")), sync);
    }

    <T> CompletableFuture<T> heartbeat(
            ConsumerGroupHeartbeatRequestData request, String clientId, Supplier<CompletableFuture<T>> heartbeat) {
        String groupId = request.groupId();
        GroupLedger ledger = ledgerOf(groupId);
        if (ledger == null || request.memberEpoch() < 0) return heartbeat.get();
        List<String> topics = request.subscribedTopicNames();
        if (request.memberEpoch() > 0 && topics == null && request.subscribedTopicRegex() == null) {
            // What a regular expression matches is known only now, when a heartbeat makes the first assignment.
            boolean mayBeAssigned =
                    pool.fitsInReserve(1, 1) || ledger.bytesOf(groupId) == 0 || ledger.wasAssigned(groupId);
            if (!mayBeAssigned) throw pool.reject(about("The assignment of", groupId), GroupCosts.assigned(1));
            return heartbeat.get();
        }
        if (topics == null) topics = List.of();
        long growth = GroupCosts.member(groupId, request.memberId(), request.instanceId(), clientId)
                + GroupCosts.text(request.rackId())
                + GroupCosts.text(request.subscribedTopicRegex())
                + GroupCosts.topicNames(topics)
                - ledger.bytesOf(groupId, Part.MEMBER.key(request.memberId()));
        if (!beingAssigned.add(groupId)) return admit(ledger, groupId, "A member of", growth, heartbeat);
        try {
            growth += Math.max(0, GroupCosts.CONSUMER_GROUP_BYTES + assignmentBytes(topics) - ledger.bytesOf(groupId));
            return admit(ledger, groupId, "A member of", growth, heartbeat)
                    .whenComplete((_, _) -> beingAssigned.remove(groupId));
        } catch (RuntimeException e) {
            beingAssigned.remove(groupId);
            throw e;
        }
    }

    private long assignmentBytes(List<String> topics) {
        ClusterImage now = image;
        return topics.stream()
                .flatMap(name -> now.topic(name).stream())
                .mapToLong(topic -> 2 * GroupCosts.assigned(topic.partitions().size()))
                .sum();
    }

    CompletableFuture<OffsetCommitResponseData> commit(
            OffsetCommitRequestData request, Supplier<CompletableFuture<OffsetCommitResponseData>> commit) {
        String groupId = request.groupId();
        GroupLedger ledger = ledgerOf(groupId);
        if (ledger == null) return commit.get();
        long growth = 0;
        for (OffsetCommitRequestTopic topic : request.topics()) {
            for (OffsetCommitRequestPartition offset : topic.partitions()) {
                growth += GroupCosts.offset(topic.name(), offset.partitionIndex(), offset.committedMetadata())
                        - ledger.bytesOf(groupId, Part.OFFSET.key(topic.name(), offset.partitionIndex()));
            }
        }
        if (ledger.bytesOf(groupId) > 0) return admit(ledger, groupId, "An offset commit of", growth, commit);
        return admit(
                ledger,
                groupId,
                "An offset commit of",
                growth,
                () -> commit.get().thenApply(response -> {
                    // The coordinator creates the group before it looks at the offsets.
                    boolean tooLarge = response.topics().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .anyMatch(offset -> offset.errorCode() == Errors.OFFSET_METADATA_TOO_LARGE.code());
                    if (tooLarge) ledger.onCreated(groupId);
                    return response;
                }));
    }

    /// Until the transaction ends, its offsets are kept beside those that they replace.
    <T> CompletableFuture<T> commit(TxnOffsetCommitRequestData request, Supplier<CompletableFuture<T>> commit) {
        GroupLedger ledger = ledgerOf(request.groupId());
        if (ledger == null) return commit.get();
        long growth = 0;
        for (TxnOffsetCommitRequestTopic topic : request.topics()) {
            for (TxnOffsetCommitRequestPartition offset : topic.partitions()) {
                growth += GroupCosts.offset(topic.name(), offset.partitionIndex(), offset.committedMetadata());
            }
        }
        return admit(ledger, request.groupId(), "An offset commit of", growth, commit);
    }

    /// Null while the group's partition is not loaded here. The coordinator then answers with the right error.
    @Nullable
    GroupLedger ledgerOf(String groupId) {
        return ledgers.of(Utils.abs(groupId.hashCode()) % partitionCount).orElse(null);
    }

    <T> CompletableFuture<T> admit(
            GroupLedger ledger, String groupId, String what, long growth, Supplier<CompletableFuture<T>> request) {
        long groupBytes = ledger.bytesOf(groupId);
        long bytes = groupBytes == 0 ? growth + GroupCosts.group(groupId) : growth;
        if (bytes <= 0) return request.get();
        boolean large = groupBytes + pendingBytes.getOrDefault(groupId, 0L) + bytes
                > pool.limit().bytes() * LARGE_GROUP;
        boolean fits = groupBytes == 0 ? pool.fits(bytes) : pool.fitsInReserve(bytes, large ? 0.5 : 1);
        if (!fits) throw pool.reject(about(what, groupId), bytes);
        pool.add(bytes);
        try {
            return request.get().whenComplete((_, _) -> pool.add(-bytes));
        } catch (RuntimeException | Error e) {
            pool.add(-bytes);
            throw e;
        }
    }

    private static String about(String what, String groupId) {
        return what + " group " + MemoryLimit.quoted(groupId);
    }

    private void keepPendingId(String groupId, String memberId, long bytes, int sessionTimeoutMs) {
        PendingId pending = new PendingId(groupId, memberId, bytes, sessionTimeoutMs);
        countPending(groupId, bytes);
        pendingIds.put(memberId, pending);
        timer.add(pending);
    }

    private void releasePendingId(String memberId) {
        PendingId pending = pendingIds.remove(memberId);
        if (pending == null) return;
        pending.cancel();
        countPending(pending.groupId, -pending.bytes);
    }

    private void countPending(String groupId, long bytes) {
        pool.add(bytes);
        pendingBytes.merge(groupId, bytes, (before, more) -> before + more == 0 ? null : before + more);
    }

    private final class PendingId extends TimerTask {
        private final String groupId;
        private final String memberId;
        private final long bytes;

        PendingId(String groupId, String memberId, long bytes, int sessionTimeoutMs) {
            super(sessionTimeoutMs);
            this.groupId = groupId;
            this.memberId = memberId;
            this.bytes = bytes;
        }

        @Override
        public void run() {
            releasePendingId(memberId);
        }
    }
}

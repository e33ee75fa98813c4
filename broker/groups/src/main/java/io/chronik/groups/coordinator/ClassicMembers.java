package io.chronik.groups.coordinator;

import io.chronik.groups.coordinator.PendingResponses.Asker;
import io.chronik.groups.coordinator.request.JoinProtocols;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.util.timer.Timer;

/// JoinGroup and SyncGroup, in which the members of a classic group wait for each other. Every request gets a
/// response: at the latest when its client would time out, and at once if the group moves to another node. The
/// error makes the member rejoin.
final class ClassicMembers {
    /// How much longer than a rebalance may last clients wait.
    static final long SPARE_MS = 5_000;

    /// A SyncGroup does not say how long a rebalance may last; this is what consumers allow unless told otherwise.
    static final long SYNC_MS = 300_000 + SPARE_MS;

    private final PendingResponses<JoinGroupResponseData> joins;
    private final PendingResponses<SyncGroupResponseData> syncs;

    ClassicMembers(Timer timer) {
        joins = new PendingResponses<>(timer, JoinGroupResponseData::errorCode, JoinGroupResponseData::duplicate);
        syncs = new PendingResponses<>(timer, SyncGroupResponseData::errorCode, SyncGroupResponseData::duplicate);
    }

    /// A new group waits for `initialDelayMs` before its first rebalance.
    CompletableFuture<JoinGroupResponseData> join(
            GroupCoordinator library,
            AuthorizableRequestContext context,
            JoinGroupRequestData request,
            long initialDelayMs) {
        String memberId = request.memberId();
        long rebalanceMs = Math.max(0, request.rebalanceTimeoutMs());
        return joins.await(
                new Asker(
                        library.partitionFor(request.groupId()),
                        request.groupId(),
                        memberId,
                        request.groupInstanceId()),
                rebalanceMs + initialDelayMs + SPARE_MS,
                error -> new JoinGroupResponseData().setMemberId(memberId).setErrorCode(error.code()),
                () -> library.joinGroup(context, JoinProtocols.once(request), BufferSupplier.NO_CACHING));
    }

    CompletableFuture<SyncGroupResponseData> sync(
            GroupCoordinator library, AuthorizableRequestContext context, SyncGroupRequestData request) {
        return syncs.await(
                new Asker(
                        library.partitionFor(request.groupId()),
                        request.groupId(),
                        request.memberId(),
                        request.groupInstanceId()),
                SYNC_MS,
                error -> new SyncGroupResponseData().setErrorCode(error.code()),
                () -> library.syncGroup(context, request, BufferSupplier.NO_CACHING));
    }

    /// The groups of `partition` are not here any more.
    void letGo(int partition) {
        joins.letGo(partition, Errors.NOT_COORDINATOR);
        syncs.letGo(partition, Errors.NOT_COORDINATOR);
    }
}

package io.chronik.queues.session;

import static org.apache.kafka.common.requests.ShareRequestMetadata.FINAL_EPOCH;
import static org.apache.kafka.common.requests.ShareRequestMetadata.INITIAL_EPOCH;

import io.chronik.base.MemoryPool;
import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.metadata.ClusterImage;
import io.chronik.queues.runtime.SharePartitions;
import io.chronik.queues.runtime.ShareShard;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// The share sessions of a node, and the rules of their epochs. Epoch 0 opens a session, each later request has the
/// next epoch, and -1 closes it and releases the member's records. Thread-safe: it passes each request to the lane
/// of its group, to which the member's session belongs.
public final class ShareSessions {
    private static final RateLimitedLogger REJECTED =
            new RateLimitedLogger(LoggerFactory.getLogger(ShareSessions.class), Level.WARN);
    private static final String AT_LIMIT = "This node has as many share sessions as it allows. Run fewer share"
            + " consumers, or raise group.share.max.share.sessions.";

    private final SharePartitions partitions;
    private final Supplier<ClusterImage> image;
    private final Semaphore freeSessions;
    private final MemoryPool memory;
    private final Map<ShareSession.Key, ShareSession> sessions = new ConcurrentHashMap<>();

    /// `maxSessions` is `group.share.max.share.sessions`.
    public ShareSessions(SharePartitions partitions, Supplier<ClusterImage> image, int maxSessions, MemoryPool memory) {
        this.partitions = partitions;
        this.image = image;
        this.freeSessions = new Semaphore(maxSessions);
        this.memory = memory;
    }

    public void fetch(ShareCall call, ShareFetchTerms terms) {
        shardOf(call).lane().execute(() -> onFetch(call, terms));
    }

    public void acknowledge(ShareCall call) {
        shardOf(call).lane().execute(() -> onAcknowledge(call));
    }

    public int freeCount() {
        return freeSessions.availablePermits();
    }

    private void onFetch(ShareCall call, ShareFetchTerms terms) {
        ShareSession session = call.sessionEpoch() == INITIAL_EPOCH ? open(call, terms) : find(call);
        if (session == null) return;
        if (call.sessionEpoch() == FINAL_EPOCH) {
            acknowledge(call, session);
            return;
        }
        if (call.sessionEpoch() != INITIAL_EPOCH) {
            long growthBytes = session.growthBytes(terms);
            if (!memory.fitsInReserve(growthBytes, 1)) {
                end(session, false);
                rejectAfterWait(call, terms, noMemoryFor(growthBytes));
                return;
            }
            session.advanceEpoch();
        }
        session.interruptFetch();
        session.update(terms);
        WaitingShareFetch fetch = new WaitingShareFetch(call, terms, session, shardOf(call), image);
        session.begin(fetch);
        new PendingAcknowledgements(call, shardOf(call), image.get(), fetch::onAcknowledged).await();
    }

    private void onAcknowledge(ShareCall call) {
        if (call.sessionEpoch() == INITIAL_EPOCH) {
            reject(call, Errors.INVALID_SHARE_SESSION_EPOCH, "Only a ShareFetch request can open a share session.");
            return;
        }
        ShareSession session = find(call);
        if (session == null) return;
        session.advanceEpoch();
        acknowledge(call, session);
    }

    private void acknowledge(ShareCall call, ShareSession session) {
        session.interruptFetch();
        PendingAcknowledgements pending = new PendingAcknowledgements(
                call,
                shardOf(call),
                image.get(),
                results -> call.respond().accept(new ShareResult.Served(session.lockDurationMs(), results.values())));
        if (call.sessionEpoch() == FINAL_EPOCH) end(session, true);
        pending.await();
    }

    /// The member's session, if the request has a valid epoch for it. Otherwise it rejects the request.
    private @Nullable ShareSession find(ShareCall call) {
        ShareSession session = sessions.get(keyOf(call));
        if (session == null) {
            reject(call, Errors.SHARE_SESSION_NOT_FOUND, "The member has no share session on this node.");
        } else if (call.sessionEpoch() != FINAL_EPOCH && call.sessionEpoch() != session.nextEpoch()) {
            String message = "The share session expects epoch " + session.nextEpoch() + ", not " + call.sessionEpoch();
            reject(call, Errors.INVALID_SHARE_SESSION_EPOCH, message + ".");
        } else {
            return session;
        }
        return null;
    }

    /// A session replaces the member's previous one. As in Kafka, the member keeps the records that it holds.
    private @Nullable ShareSession open(ShareCall call, ShareFetchTerms terms) {
        if (!call.acknowledgements().isEmpty()) {
            reject(call, Errors.INVALID_REQUEST, "The request that opens a share session cannot acknowledge records.");
            return null;
        }
        ShareSession.Key key = keyOf(call);
        ShareSession previous = sessions.get(key);
        if (previous != null) remove(previous);
        long bytes = ShareSession.bytesOf(key, terms.added().size());
        if (!memory.fitsInReserve(bytes, 0.5)) {
            rejectAfterWait(call, terms, noMemoryFor(bytes));
            return null;
        }
        if (!freeSessions.tryAcquire()) {
            REJECTED.line().addKeyValue("reason", AT_LIMIT).log("share session rejected");
            rejectAfterWait(call, terms, AT_LIMIT);
            return null;
        }
        ShareShard shard = shardOf(call);
        ShareSession session =
                new ShareSession(key, call.request().connection(), shard.configOf(key.groupId()), memory, shard.lane());
        sessions.put(key, session);
        session.onDisconnect(() -> shard.lane().execute(() -> onDisconnected(session)));
        return session;
    }

    @SuppressWarnings("ReferenceEquality") // The member may have opened another session meanwhile.
    private void onDisconnected(ShareSession session) {
        if (sessions.get(session.key) == session) end(session, session.isToBlame());
    }

    private void end(ShareSession session, boolean usesAttempt) {
        remove(session);
        partitions.shardOf(session.key.groupId()).release(session.key.groupId(), session.key.memberId(), usesAttempt);
    }

    private void remove(ShareSession session) {
        sessions.remove(session.key);
        freeSessions.release();
        session.close();
    }

    private String noMemoryFor(long bytes) {
        return String.valueOf(memory.reject("A share session", bytes).getMessage());
    }

    /// A client tries again at once, so the error takes as long as an empty fetch.
    private void rejectAfterWait(ShareCall call, ShareFetchTerms terms, String message) {
        var _ = shardOf(call)
                .lane()
                .after(terms.limits().maxWaitMs(), () -> reject(call, Errors.SHARE_SESSION_LIMIT_REACHED, message));
    }

    private static void reject(ShareCall call, Errors error, String message) {
        call.respond().accept(new ShareResult.Rejected(new ApiError(error, message)));
    }

    private ShareShard shardOf(ShareCall call) {
        return partitions.shardOf(call.groupId());
    }

    private static ShareSession.Key keyOf(ShareCall call) {
        return new ShareSession.Key(call.groupId(), call.memberId());
    }
}

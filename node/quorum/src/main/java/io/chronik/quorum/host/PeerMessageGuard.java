package io.chronik.quorum.host;

import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a peer's message from stopping this node.
///
/// Kafka's Raft client throws when a message does not fit its state, and a start order is enough to cause that. A node
/// with an empty disk is told of a leader whose address it does not know, or is told that it is the leader itself. The
/// client checks before it changes state, so such a message can be treated as lost, which Raft tolerates.
///
/// A failure stays fatal when the state may be half changed: while records from the leader are appended, while this
/// node becomes the leader, and whenever the disk failed.
///
/// The client reads its messages from this queue. Only [#add], [#isEmpty] and [#wakeup] may be called off the Raft
/// thread.
final class PeerMessageGuard implements RaftMessageQueue {
    private static final Logger LOG = LoggerFactory.getLogger(PeerMessageGuard.class);

    /// The client's state, as far as it decides what a message may do.
    enum Role {
        LEADER,
        FOLLOWER,
        /// It knows the leader's id from before a restart, but not the leader's address.
        LEADER_ADDRESS_UNKNOWN,
        OTHER
    }

    private final RaftMessageQueue messages;
    private final Supplier<Role> role;

    private @Nullable QueueEntry current;
    private Role roleBefore = Role.OTHER;
    private @Nullable String lastReason;

    PeerMessageGuard(RaftMessageQueue messages, Supplier<Role> role) {
        this.messages = messages;
        this.role = role;
    }

    /// Runs one poll of the client, and rethrows the failures that are fatal.
    void run(Runnable poll) {
        try {
            poll.run();
        } catch (RuntimeException failure) {
            QueueEntry entry = current;
            if (entry == null || !isRejection(entry, failure)) throw failure;
            reject(entry, failure);
        } finally {
            current = null;
        }
    }

    @Override
    public Optional<QueueEntry> poll(long timeoutMs) {
        Optional<QueueEntry> entry = messages.poll(timeoutMs);
        current = entry.orElse(null);
        roleBefore = role.get();
        if (current != null && roleBefore == Role.LEADER_ADDRESS_UNKNOWN)
            toRedirect(current.message().data());
        return entry;
    }

    /// In this state the client fails on a successful fetch, but takes the leader's address from a redirect.
    private static void toRedirect(ApiMessage message) {
        if (!(message instanceof FetchResponseData fetch)) return;
        fetch.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.errorCode() == Errors.NONE.code())
                .forEach(partition -> partition.setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code()));
    }

    private boolean isRejection(QueueEntry entry, RuntimeException failure) {
        if (entry.future().isDone() || failure instanceof UncheckedIOException) return false;
        if (roleBefore != Role.LEADER && role.get() == Role.LEADER) return false;
        return roleBefore != Role.FOLLOWER || !changesLog(entry.message().data());
    }

    private static boolean changesLog(ApiMessage message) {
        return switch (message) {
            case FetchResponseData fetch ->
                fetch.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(partition -> partition.errorCode() == Errors.NONE.code());
            case FetchSnapshotResponseData fetch ->
                fetch.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(partition -> partition.errorCode() == Errors.NONE.code());
            default -> false;
        };
    }

    /// A request gets a retriable error. After a response, the client sends its request again when that times out.
    private void reject(QueueEntry entry, RuntimeException failure) {
        RaftMessage message = entry.message();
        ApiKeys api = ApiKeys.forId(message.data().apiKey());
        var line = Objects.equals(failure.toString(), lastReason) ? LOG.atDebug() : LOG.atWarn();
        lastReason = failure.toString();
        line.addKeyValue("api", api)
                .addKeyValue("reason", failure.getMessage())
                .log("ignored a Raft message that does not fit this node's state; expected while a node with an empty"
                        + " disk waits for a controller");
        if (message instanceof RaftRequest && api != ApiKeys.DESCRIBE_QUORUM) {
            entry.future()
                    .complete(new RaftResponse.Outbound(
                            message.correlationId(), RaftUtil.errorResponse(api, Errors.BROKER_NOT_AVAILABLE)));
        } else {
            entry.future().completeExceptionally(failure);
        }
    }

    @Override
    public CompletionStage<RaftMessage> add(RaftMessage message) {
        return messages.add(message);
    }

    @Override
    public boolean isEmpty() {
        return messages.isEmpty();
    }

    @Override
    public void wakeup() {
        messages.wakeup();
    }
}

package io.chronik.quorum.membership;

import io.chronik.base.Tags;
import io.chronik.net.peer.TaggedFields;
import io.chronik.quorum.directory.CommitMark;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Message;

/// Receives the [MemberCall]s for this node, and adds to each response what the node has committed. Thread-safe, and
/// never blocks.
public final class CallResponder {
    private final int nodeId;
    private final CompletableFuture<MemberCall> firstCall = new CompletableFuture<>();
    private volatile Consumer<MemberCall> listener = _ -> {};
    private volatile Supplier<Optional<CommitMark>> mark;
    private volatile boolean hasOtherHistory;

    /// `stored` is the mark in the data directory.
    public CallResponder(int nodeId, Supplier<Optional<CommitMark>> stored) {
        this.nodeId = nodeId;
        this.mark = stored;
    }

    public DescribeClusterResponseData respond(Message request, DescribeClusterResponseData response) {
        MemberCall.in(request).filter(call -> call.nodeId() == nodeId).ifPresent(call -> {
            firstCall.complete(call);
            listener.accept(call);
        });
        if (hasOtherHistory) return TaggedFields.add(response, Tags.OTHER_HISTORY, new byte[0]);
        mark.get().ifPresent(known -> known.addTo(response));
        return response;
    }

    public CompletableFuture<MemberCall> firstCall() {
        return firstCall.copy();
    }

    /// The node has joined the quorum. `calls` gets all later calls, and the first earlier one.
    public void onJoined(Supplier<Optional<CommitMark>> current, Consumer<MemberCall> calls) {
        mark = current;
        listener = calls;
        if (firstCall.isDone()) calls.accept(firstCall.join());
    }

    public Optional<CommitMark> mark() {
        return mark.get();
    }

    /// Whether this node stays out because the controller lacks its committed metadata.
    public void setHasOtherHistory(boolean has) {
        hasOtherHistory = has;
    }

    static boolean hasOtherHistory(DescribeClusterResponseData response) {
        return TaggedFields.find(response, Tags.OTHER_HISTORY).isPresent();
    }
}

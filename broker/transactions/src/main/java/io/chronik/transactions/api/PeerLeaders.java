package io.chronik.transactions.api;

import io.chronik.base.Lane;
import io.chronik.net.peer.PeerNetwork;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/// Sends requests to partition leaders on other nodes. A leader that has vanished never responds, and its
/// connection stays open, so a request is abandoned as soon as leadership changes. Any thread.
final class PeerLeaders {
    private static final long LOOK_MS = 100;

    private final PeerNetwork peers;
    private final Lane timers;

    PeerLeaders(PeerNetwork peers, Lane timers) {
        this.peers = peers;
        this.timers = timers;
    }

    /// Fails as a request to a peer does; what was asked may still be done. `leads` tells whether `leader` does, as
    /// far as this node knows, and in the same leader epoch: one that has been restarted answers nothing old.
    CompletableFuture<AbstractResponse> ask(
            int leader,
            PeerNetwork.Purpose purpose,
            AbstractRequest.Builder<? extends AbstractRequest> request,
            int timeoutMs,
            BooleanSupplier leads) {
        CompletableFuture<AbstractResponse> answer = new CompletableFuture<>();
        var _ = peers.to(leader, purpose).send(request, timeoutMs).whenComplete((got, failure) -> {
            if (failure != null) {
                answer.completeExceptionally(failure);
                return;
            }
            got.release().run(); // There are no records in it.
            answer.complete(got.body());
        });
        look(answer, leads);
        return answer;
    }

    private void look(CompletableFuture<AbstractResponse> answer, BooleanSupplier leads) {
        if (answer.isDone()) return;
        Lane.Timer next = timers.after(LOOK_MS, () -> {
            if (leads.getAsBoolean()) look(answer, leads);
            else answer.completeExceptionally(new DisconnectException("another node leads now"));
        });
        var _ = answer.whenComplete((_, _) -> next.cancel());
    }
}

package io.chronik.net.peer;

import io.chronik.base.Lane;
import io.chronik.net.peer.PeerConnection.PeerResponse;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/// A request that waits for its response. Used on its connection's lane, except for the future.
final class PeerRequest {
    final AbstractRequest.Builder<? extends AbstractRequest> builder;
    final CompletableFuture<PeerResponse> response = new CompletableFuture<>();
    /// Set when it is sent.
    @Nullable
    RequestHeader header;

    private Lane.@Nullable Timer timer;

    PeerRequest(AbstractRequest.Builder<? extends AbstractRequest> builder) {
        this.builder = builder;
    }

    void startTimer(Lane.Timer started) {
        timer = started;
    }

    void succeed(AbstractResponse body, Runnable release) {
        stopTimer();
        if (!response.complete(new PeerResponse(body, release))) release.run();
    }

    void fail(Exception failure) {
        stopTimer();
        response.completeExceptionally(failure);
    }

    private void stopTimer() {
        if (timer != null) timer.cancel();
    }
}

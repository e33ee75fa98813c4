package io.chronik.partitions.api.cluster;

import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.net.peer.PeerConnection.PeerResponse;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.jspecify.annotations.Nullable;

/// Waits until other nodes have either responded to a new request or been fenced. Closed connections would not tell
/// this in time: a client often sees a process exit before the other nodes do.
///
/// At most one request is in flight to each node, however many callers wait. A node that has not responded for
/// [#MAX_WAIT_MS] delays nobody until it responds again. Its state is owned by one lane.
final class LeaderChecks {
    /// After this time, librdkafka would have asked for metadata again anyway.
    static final int MAX_WAIT_MS = 1_000;

    static final long RETRY_MS = 50;

    private static final long FENCED = -1;

    private final Supplier<ClusterImage> image;
    private final PeerNetwork peers;
    private final Lane lane;
    private final Map<Integer, Check> checks = new HashMap<>();

    LeaderChecks(Supplier<ClusterImage> image, PeerNetwork peers, Lane lane) {
        this.image = image;
        this.peers = peers;
        this.lane = lane;
    }

    /// Completes on the lane once each of `nodes` has responded, is fenced or is overdue.
    CompletableFuture<Void> settled(Set<Integer> nodes) {
        return CompletableFuture.allOf(nodes.stream().map(this::settled).toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> settled(int nodeId) {
        CompletableFuture<Void> waiter = new CompletableFuture<>();
        lane.execute(() -> add(nodeId, List.of(waiter)));
        return waiter;
    }

    /// The image has changed.
    void onImage() {
        lane.execute(() -> {
            for (Check check : List.copyOf(checks.values())) {
                if (unfencedEpoch(check.nodeId) != check.epoch) check.end();
            }
        });
    }

    private void add(int nodeId, List<CompletableFuture<Void>> waiters) {
        long epoch = unfencedEpoch(nodeId);
        Check running = checks.get(nodeId);
        if (epoch == FENCED || (running != null && running.overdue)) {
            waiters.forEach(waiter -> waiter.complete(null));
        } else if (running != null) {
            running.later.addAll(waiters);
        } else {
            Check check = new Check(nodeId, epoch);
            checks.put(nodeId, check);
            check.later.addAll(waiters);
            check.send();
        }
    }

    private long unfencedEpoch(int nodeId) {
        return image.get()
                .node(nodeId)
                .filter(node -> !node.fenced())
                .map(NodeImage::epoch)
                .orElse(FENCED);
    }

    private static List<CompletableFuture<Void>> take(List<CompletableFuture<Void>> waiters) {
        List<CompletableFuture<Void>> taken = List.copyOf(waiters);
        waiters.clear();
        return taken;
    }

    /// The requests to one registration of a node, until one of them has a response.
    private final class Check {
        private final int nodeId;
        private final long epoch;
        private final Lane.Timer deadline = lane.after(MAX_WAIT_MS, this::release);

        /// These checks came before the last request was sent.
        private final List<CompletableFuture<Void>> covered = new ArrayList<>();

        /// The node may have sent its response, and died, before these came.
        private final List<CompletableFuture<Void>> later = new ArrayList<>();

        private boolean overdue;

        Check(int nodeId, long epoch) {
            this.nodeId = nodeId;
            this.epoch = epoch;
        }

        void send() {
            if (hasEnded()) return;
            covered.addAll(take(later));
            var _ = peers.to(nodeId, Purpose.LEADER_CHECKS)
                    .send(new ApiVersionsRequest.Builder(), MAX_WAIT_MS)
                    .whenComplete((response, _) -> lane.execute(() -> onResponse(response)));
        }

        private void onResponse(@Nullable PeerResponse response) {
            if (response == null) {
                lane.after(RETRY_MS, this::send);
                return;
            }
            response.release().run();
            if (hasEnded()) return;
            List<CompletableFuture<Void>> uncovered = take(later);
            end();
            if (!uncovered.isEmpty()) add(nodeId, uncovered);
        }

        void end() {
            checks.remove(nodeId);
            deadline.cancel();
            release();
        }

        private void release() {
            overdue = true;
            covered.addAll(take(later));
            take(covered).forEach(waiter -> waiter.complete(null));
        }

        private boolean hasEnded() {
            return checks.get(nodeId) != this;
        }
    }
}

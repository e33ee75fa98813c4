package io.chronik.quorum.controller;

import io.chronik.base.Lane;
import io.chronik.net.peer.PeerConnection.PeerResponse;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.quorum.MetadataLog;
import io.chronik.quorum.MetadataLog.Leader;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.jspecify.annotations.Nullable;

/// Sends requests to the leader of the metadata quorum. If that is this node, they still go through its own
/// listener.
///
/// A request to an unresponsive leader is abandoned as soon as another leader is known, and a late response is
/// ignored.
///
/// `lane` must not be shared.
public record DirectControllerChannel(Lane lane, PeerNetwork peers, MetadataLog log) implements ControllerChannel {
    static final long RETRY_MS = 20;
    static final long WATCH_MS = 50;

    /// These errors mean that the request was not executed, so it can be retried.
    private static final Set<Errors> NOT_EXECUTED = Set.of(Errors.NOT_CONTROLLER, Errors.NOT_LEADER_OR_FOLLOWER);
    /// Not retried if the first attempt may have been executed, because the second response would not reveal the
    /// first one's outcome.
    private static final Set<ApiKeys> ONLY_ONCE = Set.of(ApiKeys.ALTER_PARTITION);

    @Override
    public <R extends AbstractResponse> CompletableFuture<R> send(
            AbstractRequest.Builder<?> request, long timeoutMs, Class<R> type) {
        CompletableFuture<R> result = new CompletableFuture<>();
        PendingRequest<R> pending = new PendingRequest<>(request, lane.nowMs() + timeoutMs, type, result);
        lane.execute(pending::attempt);
        return result;
    }

    @Override
    public CompletableFuture<Void> barrier(long timeoutMs) {
        long deadlineMs = lane.nowMs() + timeoutMs;
        CompletableFuture<Void> passed = new CompletableFuture<>();
        Lane.Timer timer = lane.after(
                timeoutMs,
                () -> passed.completeExceptionally(new TimeoutException("this node lags behind the controller")));
        passBarrier(deadlineMs, passed);
        var _ = passed.whenComplete((_, _) -> timer.cancel());
        return passed;
    }

    private void passBarrier(long deadlineMs, CompletableFuture<Void> passed) {
        var request = new DescribeQuorumRequest.Builder(
                DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION));
        long restMs = Math.max(1, deadlineMs - lane.nowMs());
        var _ = send(request, restMs, DescribeQuorumResponse.class).whenComplete((result, failure) -> {
            if (failure != null) {
                passed.completeExceptionally(failure);
                return;
            }
            long highWatermark = highWatermark(result.data());
            // A new leader does not know the high watermark until a majority has fetched from it.
            if (highWatermark < 0) lane.after(RETRY_MS, () -> passBarrierAgain(deadlineMs, passed));
            else awaitApplied(highWatermark - 1, passed);
        });
    }

    private void passBarrierAgain(long deadlineMs, CompletableFuture<Void> passed) {
        if (!passed.isDone()) passBarrier(deadlineMs, passed);
    }

    private void awaitApplied(long index, CompletableFuture<Void> passed) {
        var _ = log.applied(index).whenComplete((_, failure) -> {
            if (failure == null) passed.complete(null);
            else passed.completeExceptionally(failure);
        });
    }

    private static long highWatermark(DescribeQuorumResponseData result) {
        List<DescribeQuorumResponseData.TopicData> topics = result.topics();
        if (topics.isEmpty() || topics.getFirst().partitions().isEmpty()) return -1;
        return topics.getFirst().partitions().getFirst().highWatermark();
    }

    /// One request with its retries, on the lane. `turn` counts attempts and backoffs, so that events of an earlier
    /// turn are ignored.
    private final class PendingRequest<R extends AbstractResponse> {
        private final AbstractRequest.Builder<?> request;
        private final long deadlineMs;
        private final Class<R> type;
        private final CompletableFuture<R> result;
        private int turn;

        PendingRequest(
                AbstractRequest.Builder<?> request, long deadlineMs, Class<R> type, CompletableFuture<R> result) {
            this.request = request;
            this.deadlineMs = deadlineMs;
            this.type = type;
            this.result = result;
        }

        void attempt() {
            int attemptTurn = ++turn;
            long restMs = deadlineMs - lane.nowMs();
            if (restMs <= 0) {
                result.completeExceptionally(
                        new TimeoutException("timed out waiting for a response from the controller"));
                return;
            }
            Leader leader = log.leader();
            if (!leader.known()) {
                pause();
                return;
            }
            var _ = peers.to(leader.nodeId(), Purpose.CONTROLLER)
                    .send(request, (int) Math.min(restMs, Integer.MAX_VALUE))
                    .whenComplete(
                            (response, failure) -> lane.execute(() -> onResponse(attemptTurn, response, failure)));
            watch(attemptTurn, leader);
        }

        private void pause() {
            int attemptTurn = ++turn;
            lane.after(Math.clamp(deadlineMs - lane.nowMs(), 1, RETRY_MS), () -> {
                if (attemptTurn == turn && !result.isDone()) attempt();
            });
        }

        private void watch(int attemptTurn, Leader asked) {
            lane.after(WATCH_MS, () -> {
                if (attemptTurn != turn || result.isDone()) return;
                boolean another = log.leader().known() && !log.leader().equals(asked);
                if (another) retry(new DisconnectException("the controller has changed"));
                else watch(attemptTurn, asked);
            });
        }

        private void onResponse(int attemptTurn, @Nullable PeerResponse response, @Nullable Throwable failure) {
            if (response != null) response.release().run(); // Controller responses contain no records.
            if (attemptTurn != turn || result.isDone()) return;
            if (response == null) retry(failure == null ? new DisconnectException() : failure);
            else if (response.body().errorCounts().keySet().stream().anyMatch(NOT_EXECUTED::contains)) pause();
            else result.complete(type.cast(response.body()));
        }

        /// Retries after an attempt that may have been executed.
        private void retry(Throwable failure) {
            turn++;
            boolean permanent = failure instanceof UnsupportedVersionException;
            if (permanent || ONLY_ONCE.contains(request.apiKey())) result.completeExceptionally(failure);
            else pause();
        }
    }
}

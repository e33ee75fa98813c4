package io.chronik.queues.state;

import io.chronik.base.Cap;
import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerNetwork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.share.SharePartitionKey;

/// Sends calls to the share coordinators on other nodes. Any thread; its state belongs to a lane.
///
/// A call is sent at once while fewer than [#MAX_ROUNDS] rounds are in flight to its node. The calls that arrive
/// meanwhile form the next round, with one request for each API and group. So nothing lingers, and the requests grow
/// with the load.
final class PeerCalls {
    static final int MAX_ROUNDS = 2;

    private static final Cap MAX_CALLS_PER_REQUEST = Cap.of("queues.calls-per-request", 100, 1);
    /// More than the coordinator's default write timeout.
    private static final int TIMEOUT_MS = 7_000;

    private final PeerNetwork peers;
    private final Lane lane;
    private final Map<Destination, Rounds> rounds = new HashMap<>();
    /// Waiting or in flight. A leader has one write for each share partition, which bounds them.
    private final Set<Attempt<?, ?>> unfinished = new LinkedHashSet<>();
    private ClusterImage image = ClusterImage.EMPTY;

    private record Destination(int nodeId, PeerNetwork.Purpose purpose) {}

    private record Batch(StateApi<?, ?, ?> api, String groupId) {}

    private static final class Rounds {
        final List<Attempt<?, ?>> waiting = new ArrayList<>();
        int inFlight;
    }

    private static final class Attempt<P, R> {
        final StateApi<?, P, R> api;
        final SharePartitionKey key;
        final P request;
        final TopicPartition coordinator;
        final int coordinatorEpoch;
        final CompletableFuture<R> result = new CompletableFuture<>();

        Attempt(StateApi<?, P, R> api, SharePartitionKey key, P request, int partition, int coordinatorEpoch) {
            this.api = api;
            this.key = key;
            this.request = request;
            this.coordinator = new TopicPartition(Topic.SHARE_GROUP_STATE_TOPIC_NAME, partition);
            this.coordinatorEpoch = coordinatorEpoch;
        }

        boolean isMisdirected(ClusterImage image) {
            return image.partition(coordinator)
                    .filter(now -> now.leaderEpoch() > coordinatorEpoch)
                    .isPresent();
        }
    }

    PeerCalls(PeerNetwork peers, Lane lane) {
        this.peers = peers;
        this.lane = lane;
    }

    /// Fails if there is no response, or as soon as `partition` of the state topic has another leader epoch than
    /// `coordinator`. The call may still take effect then.
    <P, R> CompletableFuture<R> send(
            StateApi<?, P, R> api, SharePartitionKey key, P request, int partition, PartitionImage coordinator) {
        Attempt<P, R> attempt = new Attempt<>(api, key, request, partition, coordinator.leaderEpoch());
        boolean ofLeader = api.equals(StateApi.READ) || api.equals(StateApi.WRITE);
        var to = new Destination(
                coordinator.leader(), ofLeader ? PeerNetwork.Purpose.SHARE_STATE : PeerNetwork.Purpose.SHARE_ADMIN);
        lane.execute(() -> {
            Rounds ofNode = rounds.computeIfAbsent(to, _ -> new Rounds());
            unfinished.add(attempt);
            ofNode.waiting.add(attempt);
            if (attempt.isMisdirected(image)) abandon(List.of(attempt));
            startRound(to, ofNode);
        });
        return attempt.result;
    }

    /// A node that is suspended or cut off closes no connection, so only the metadata tells that it is gone.
    void onImage(ClusterImage next) {
        lane.execute(() -> {
            image = next;
            abandon(unfinished.stream()
                    .filter(attempt -> attempt.isMisdirected(next))
                    .toList());
        });
    }

    private void startRound(Destination to, Rounds ofNode) {
        if (ofNode.inFlight == MAX_ROUNDS) return;
        Map<Batch, List<Attempt<?, ?>>> batches = new LinkedHashMap<>();
        for (Attempt<?, ?> attempt : ofNode.waiting) {
            if (!unfinished.contains(attempt)) continue;
            batches.computeIfAbsent(new Batch(attempt.api, attempt.key.groupId()), _ -> new ArrayList<>())
                    .add(attempt);
        }
        ofNode.waiting.clear();
        if (batches.isEmpty()) return;
        ofNode.inFlight++;
        PeerConnection peer = peers.to(to.nodeId(), to.purpose());
        List<CompletableFuture<?>> requests = new ArrayList<>();
        batches.forEach((batch, attempts) -> {
            for (var some : MAX_CALLS_PER_REQUEST.split(attempts)) requests.add(request(peer, batch.api(), some));
        });
        var _ = CompletableFuture.allOf(requests.toArray(CompletableFuture[]::new))
                .whenComplete((_, _) -> lane.execute(() -> {
                    ofNode.inFlight--;
                    startRound(to, ofNode);
                }));
    }

    @SuppressWarnings("unchecked") // All attempts of a batch are of its API.
    private <P, R> CompletableFuture<?> request(
            PeerConnection peer, StateApi<?, P, R> api, List<Attempt<?, ?>> attempts) {
        List<StateApi.OfTopic<P>> topics = new ArrayList<>(attempts.size());
        for (Attempt<?, ?> attempt : attempts) {
            topics.add(new StateApi.OfTopic<>(attempt.key.topicId(), List.of((P) attempt.request)));
        }
        return peer.send(
                        api.builder(
                                new StateApi.Request<>(attempts.getFirst().key.groupId(), topics)),
                        TIMEOUT_MS)
                .whenComplete((response, failure) -> {
                    if (failure == null) response.release().run();
                    List<R> results = failure == null
                            ? api.toResults().apply(response.body().data())
                            : List.of();
                    lane.execute(() -> {
                        if (results.size() != attempts.size()) {
                            abandon(attempts);
                            return;
                        }
                        attempts.forEach(unfinished::remove);
                        for (int i = 0; i < results.size(); i++)
                            ((Attempt<P, R>) attempts.get(i)).result.complete(results.get(i));
                    });
                })
                .toCompletableFuture();
    }

    private void abandon(List<Attempt<?, ?>> attempts) {
        attempts.forEach(unfinished::remove);
        attempts.forEach(attempt -> attempt.result.completeExceptionally(Errors.NOT_COORDINATOR.exception()));
    }
}

package io.chronik.partitions.replica;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.net.ClientRequest;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;

/// Handles followers' Fetch requests on the internal listener, by passing each to its [ReplicaSession].
public final class ReplicaFetchHandler implements ApiHandler {
    private final Supplier<ClusterImage> image;
    private final ReplicaSessions sessions;

    /// `maxLagMs` is `replica.lag.time.max.ms`. An idle follower's position is refreshed often enough to keep it in
    /// the ISR. `throttle` limits what this node sends. `diskReaders` read what is no longer in memory,
    /// and `pacedReaders` do that for replicas outside the ISR.
    public ReplicaFetchHandler(
            ReplicaLookup lookup,
            Supplier<ClusterImage> image,
            Function<String, Lane> lanes,
            Executor diskReaders,
            Executor pacedReaders,
            RandomGenerator random,
            long maxLagMs,
            ReplicationThrottle throttle) {
        this.image = image;
        this.sessions = new ReplicaSessions(
                lanes, random, new ReplicaSession.Shared(lookup, maxLagMs / 8, throttle, diskReaders, pacedReaders));
    }

    @Override
    public void handle(ClientRequest request) {
        FetchRequest fetch = (FetchRequest) request.body();
        if (!fetch.isFromFollower()) {
            ReplicaSession.reject(request, Errors.INVALID_REQUEST);
            return;
        }
        if (isOfEarlierProcess(fetch)) {
            ReplicaSession.reject(request, Errors.STALE_BROKER_EPOCH);
            return;
        }
        switch (fetch.data().sessionEpoch()) {
            // Followers always use a session, and it ends with their connection.
            case FetchMetadata.FINAL_EPOCH -> ReplicaSession.reject(request, Errors.INVALID_FETCH_SESSION_EPOCH);
            case FetchMetadata.INITIAL_EPOCH ->
                pass(sessions.open(request, fetch), request, fetch, Errors.STALE_BROKER_EPOCH);
            default -> pass(sessions.find(fetch), request, fetch, Errors.FETCH_SESSION_ID_NOT_FOUND);
        }
    }

    private static void pass(
            Optional<ReplicaSession> session, ClientRequest request, FetchRequest fetch, Errors otherwise) {
        if (session.isPresent()) session.get().onRequest(request, fetch.data());
        else ReplicaSession.reject(request, otherwise);
    }

    /// Whether the follower has registered again since it sent this fetch, so that its position is no longer valid.
    /// A newer broker epoch than this node knows is accepted, because the controller checks it before any ISR
    /// change.
    private boolean isOfEarlierProcess(FetchRequest fetch) {
        long registered =
                image.get().node(fetch.replicaId()).map(NodeImage::epoch).orElse(-1L);
        return fetch.replicaEpoch() < registered;
    }
}

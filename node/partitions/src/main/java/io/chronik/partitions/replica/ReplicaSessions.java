package io.chronik.partitions.replica;

import io.chronik.base.Lane;
import io.chronik.net.ClientRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.requests.FetchRequest;

/// The fetch sessions of this node's followers, one per follower node. Thread-safe.
final class ReplicaSessions {
    private final Function<String, Lane> lanes;
    private final RandomGenerator random;
    private final ReplicaSession.Shared shared;
    private final Map<Integer, ReplicaSession> sessions = new HashMap<>();

    ReplicaSessions(Function<String, Lane> lanes, RandomGenerator random, ReplicaSession.Shared shared) {
        this.lanes = lanes;
        this.random = random;
        this.shared = shared;
    }

    /// Opens a session that replaces the follower's previous one and ends with the connection of `request`. Empty
    /// if the follower already has a session with a newer broker epoch.
    Optional<ReplicaSession> open(ClientRequest request, FetchRequest fetch) {
        int replica = fetch.replicaId();
        ReplicaSession session = new ReplicaSession(
                random.nextInt(1, Integer.MAX_VALUE),
                replica,
                fetch.replicaEpoch(),
                lanes.apply("followers on node " + replica),
                shared);
        ReplicaSession before;
        synchronized (this) {
            before = sessions.get(replica);
            if (before != null && before.nodeEpoch() > fetch.replicaEpoch()) return Optional.empty();
            sessions.put(replica, session);
        }
        if (before != null) before.close();
        request.connection().onClose(() -> close(replica, session));
        return Optional.of(session);
    }

    synchronized Optional<ReplicaSession> find(FetchRequest fetch) {
        return Optional.ofNullable(sessions.get(fetch.replicaId())).filter(session -> session.belongsTo(fetch));
    }

    private void close(int replica, ReplicaSession session) {
        synchronized (this) {
            sessions.remove(replica, session);
        }
        session.close();
    }
}

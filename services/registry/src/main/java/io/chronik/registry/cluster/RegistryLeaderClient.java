package io.chronik.registry.cluster;

import io.chronik.api.authorization.Caller;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.registry.cluster.PeerMessage.Decided;
import io.chronik.registry.cluster.PeerMessage.Read;
import io.chronik.registry.cluster.PeerMessage.Records;
import io.chronik.registry.cluster.PeerMessage.Rejected;
import io.chronik.registry.cluster.PeerMessage.Standing;
import io.chronik.registry.cluster.PeerMessage.Unknown;
import io.chronik.registry.cluster.PeerMessage.Write;
import io.chronik.registry.cluster.PeerMessage.WriteResult;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.store.LocalCopy;
import io.chronik.registry.store.LogChunk;
import io.chronik.registry.store.RegistryUnavailableException;
import io.chronik.registry.store.Snapshot;
import io.chronik.registry.store.WaitDeadline;
import io.chronik.schemas.protocol.RegistryRequest;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Reaches the registry's leader, on this node or another. Every method blocks, and throws
/// [RegistryUnavailableException] if no leader responds. Thread-safe.
public record RegistryLeaderClient(RegistryTopic topic, Peers peers, PeerHandler local, LocalCopy copy) {

    /// One [attempt][io.chronik.registry.store.CatchUpLoop.Attempt] to bring this node's copy up to date.
    public RegistryState catchUp(boolean confirms) {
        Snapshot before = copy.current();
        Optional<Uuid> topicId = topic.id();
        if (topicId.isPresent()) {
            return copy.catchUp(topicId.get(), offset -> read(new Read(topicId.get(), offset, confirms)))
                    .state();
        }
        copy.publish(before, Snapshot.NO_TOPIC);
        if (confirms) {
            confirmNoTopic();
        }
        return RegistryState.EMPTY;
    }

    /// This node's metadata may lag. But a change is acknowledged only once all in-sync replicas know the topic.
    private void confirmNoTopic() {
        List<Integer> nodes = topic.unfencedNodes();
        if (!peers.allReport(
                Standing.NO_TOPIC,
                nodes,
                WaitDeadline.in(PeerHandler.READ_MS),
                () -> nodes.equals(topic.unfencedNodes()))) {
            throw RegistryUnavailableException.noLeader("this node has not learned of its topic yet");
        }
    }

    private LogChunk read(Read request) {
        PeerMessage response = send(leader(), Purpose.REGISTRY_READS, request, WaitDeadline.in(PeerHandler.READ_MS));
        if (response instanceof Rejected rejected) {
            throw rejected.toException();
        }
        return ((Records) response).chunk();
    }

    /// Has the leader decide a change, and retries across failovers until `deadline`. Returns [Decided], or
    /// [Unknown] if the change may have taken effect.
    ///
    /// A DELETE is never repeated once it may have taken effect: a second deletion of `latest` would remove another
    /// version. All other changes are idempotent.
    public WriteResult write(Caller caller, RegistryRequest request, WaitDeadline deadline) {
        @Nullable Unknown uncertain = null;
        try {
            while (true) {
                WriteResult result = writeOnce(new Write(caller, request, deadline.remainingMs()), deadline);
                switch (result) {
                    case Decided decided -> {
                        // An earlier attempt may have made the change.
                        return uncertain != null && decided.response().isOk()
                                ? new Decided(decided.response(), true, null)
                                : decided;
                    }
                    case Rejected rejected -> deadline.backOff(rejected.toException());
                    case Unknown unknown -> {
                        if (request.method().equals("DELETE")) {
                            return unknown;
                        }
                        uncertain = unknown;
                        deadline.backOff(RegistryUnavailableException.noLeader(unknown.reason()));
                    }
                }
            }
        } catch (RegistryUnavailableException timedOut) {
            if (uncertain == null) {
                throw timedOut;
            }
            return new Unknown(String.valueOf(timedOut.getMessage()));
        }
    }

    private WriteResult writeOnce(Write write, WaitDeadline deadline) {
        int leader = topic.leader();
        if (leader == PartitionImage.NO_LEADER) {
            return Rejected.of(offline());
        }
        try {
            return (WriteResult) send(leader, Purpose.REGISTRY_WRITES, write, deadline);
        } catch (RegistryUnavailableException lost) {
            return new Unknown(String.valueOf(lost.getMessage()));
        }
    }

    private PeerMessage send(int leader, Purpose purpose, PeerMessage request, WaitDeadline deadline) {
        if (leader == peers.self()) {
            return deadline.await(local.respond(request), "the request");
        }
        return deadline.await(
                        peers.send(leader, purpose, request, deadline),
                        "the request to its leader, node " + leader + ",",
                        () -> topic.leader() == leader)
                .orElseGet(() -> new Rejected(
                        RegistryUnavailableException.NO_LEADER,
                        "its leader, node " + leader + ", is starting, or runs a release without the registry"));
    }

    private int leader() {
        int leader = topic.leader();
        if (leader == PartitionImage.NO_LEADER) {
            throw offline();
        }
        return leader;
    }

    private static RegistryUnavailableException offline() {
        return RegistryUnavailableException.noLeader(
                "the topic " + InternalTopics.SCHEMAS + " has no leader; see `chronik cluster health`");
    }
}

package io.chronik.server.scrub;

import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.repair.Repairs;
import io.chronik.protocol.extension.Codec;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.protocol.Errors;

/// Gets the pages of a [KeyComparison] from the replicas, and serves this node's. All methods block.
public record ReplicaKeys(int nodeId, PartitionRegistry registry, Repairs repairs, PeerNetwork peers) {
    static final PeerCall<Request, KeyPage> CALL = new PeerCall<>(
            new Extension<>(
                    Tags.PEER_LIVE_KEYS,
                    "scrubs of compacted topics",
                    new Codec.Json<>(Request.class, true),
                    new Codec.Binary<>(KeyPage::write, KeyPage::parse)),
            PeerNetwork.Purpose.SCRUB,
            10_000);

    /// About 25 MB with three replicas.
    private static final int MAX_DIFFERING_KEYS = 1 << 18;

    /// Asks for the next page of [fromOffset, toOffset). With `outdated`, it tells the replica to be copied afresh.
    public record Request(
            String topicId,
            String topic,
            int partition,
            int leaderEpoch,
            long fromOffset,
            long toOffset,
            boolean outdated) {}

    /// Empty if no in-sync follower of `leader` responds.
    Optional<KeyComparison> begin(TopicIdPartition id, PartitionView leader) {
        Map<Integer, KeyPage.Offsets> byNode = new LinkedHashMap<>();
        Stream.concat(Stream.of(nodeId), leader.assignment().isr().stream())
                .distinct()
                .forEach(node -> page(id, leader.leaderEpoch(), new KeyComparison.Wanted(node, 0, 0))
                        .ifPresent(page -> byNode.put(node, page.offsets())));
        return byNode.size() < 2
                ? Optional.empty()
                : Optional.of(new KeyComparison(
                        byNode,
                        leader.assignment().replicas().size(),
                        leader.assignment().uncleanEpoch() >= 0,
                        MAX_DIFFERING_KEYS));
    }

    Optional<KeyPage> page(TopicIdPartition id, int leaderEpoch, KeyComparison.Wanted wanted) {
        return ask(wanted.node(), request(id, leaderEpoch, wanted.fromOffset(), wanted.toOffset(), false));
    }

    /// Returns whether `node` has responded.
    boolean copyAfresh(TopicIdPartition id, int leaderEpoch, int node) {
        return ask(node, request(id, leaderEpoch, 0, 0, true)).isPresent();
    }

    private static Request request(TopicIdPartition id, int leaderEpoch, long from, long to, boolean outdated) {
        return new Request(id.topicId().toString(), id.topic(), id.partition(), leaderEpoch, from, to, outdated);
    }

    private Optional<KeyPage> ask(int node, Request request) {
        if (node != nodeId) return CALL.trySend(peers, node, request).join();
        try {
            return Optional.of(respond(request));
        } catch (ApiException likeAPeer) {
            return Optional.empty();
        }
    }

    KeyPage respond(Request request) {
        ReadOnlyReplica partition = registry.readOnly(
                        new TopicIdPartition(Uuid.fromString(request.topicId()), request.partition(), request.topic()))
                .filter(found -> found.view().leaderEpoch() == request.leaderEpoch())
                // Damage holds back the last stable offset, as a missed marker does.
                .filter(found -> !found.view().log().damaged())
                .orElseThrow(Errors.REPLICA_NOT_AVAILABLE::exception);
        try {
            KeyPage page = KeyPage.read(partition.view(), request.fromOffset(), request.toOffset());
            if (request.outdated()) repairs.copyOutvoted(partition);
            return page;
        } catch (IOException | LogFailure | LogDamaged | OffsetOutOfRange failure) {
            throw new KafkaStorageException(failure.getMessage(), failure);
        }
    }
}

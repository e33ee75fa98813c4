package io.chronik.server.holds.status;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.holds.HoldsRequest;
import io.chronik.protocol.holds.TopicHolds;
import io.chronik.replication.holds.HoldKind;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/// Collects the holds on a topic from its leaders. It needs DESCRIBE on the topic, and names only the groups that
/// the caller may describe. Stateless.
record HoldsService(ClusterContext cluster) implements ExtensionService<HoldsRequest, TopicHolds> {
    private static final PeerCall<HoldsRequest, TopicHolds> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_HOLDS, "holds", HoldsRequest.class, TopicHolds.class),
            PeerNetwork.Purpose.HOLDS,
            3_000);

    @Override
    public Extension<HoldsRequest, TopicHolds> extension() {
        return HoldsRequest.extension();
    }

    @Override
    public void authorize(HoldsRequest request, ClientPermissions permissions) {
        ExtensionService.require(
                permissions,
                Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE).on(request.topic()));
    }

    @Override
    public TopicHolds handle(HoldsRequest request, ClientPermissions permissions) {
        TopicImage topic = topicOf(request);
        List<Integer> leaders = topic.partitions().stream()
                .filter(PartitionImage::hasLeader)
                .map(PartitionImage::leader)
                .toList();
        var byNode = CALL.sendToEach(cluster, leaders, request, _ -> new LedHolds(cluster.replicas()).of(topic))
                .byNode();
        List<TopicHolds.HeldRecords> held = new ArrayList<>();
        List<Integer> silent = new ArrayList<>(
                IntStream.range(0, topic.partitions().size()).boxed().toList());
        for (TopicHolds ofNode : byNode.values()) {
            held.addAll(ofNode.holds());
            silent.retainAll(Set.copyOf(ofNode.silentPartitions()));
        }
        held.sort(Comparator.comparingInt(TopicHolds.HeldRecords::partition));
        held.replaceAll(hold -> mayKnowHolder(hold, permissions) ? hold : hold.withoutHolder());
        return new TopicHolds(held, silent);
    }

    void respondToPeer(ClientRequest request) {
        CALL.respond(request, asked -> new LedHolds(cluster.replicas()).of(topicOf(asked)));
    }

    private static boolean mayKnowHolder(TopicHolds.HeldRecords hold, ClientPermissions permissions) {
        return Stream.of(HoldKind.values())
                        .anyMatch(kind -> !kind.isOfGroup() && kind.label().equals(hold.kind()))
                || permissions.isAllowed(
                        Permission.of(ResourceType.GROUP, AclOperation.DESCRIBE).on(hold.holder()));
    }

    private TopicImage topicOf(HoldsRequest request) {
        return cluster.metadata()
                .image()
                .topic(request.topic())
                .orElseThrow(Errors.UNKNOWN_TOPIC_OR_PARTITION::exception);
    }

    @Override
    public List<AdminChange> changes(HoldsRequest request, short errorCode) {
        return List.of();
    }
}

package io.chronik.server.scrub;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.api.extension.PeerCall;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.recovery.Loss;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.scrub.ScrubRequest;
import io.chronik.protocol.scrub.ScrubStatus;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.recovery.LossReports;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.resource.ResourceType;

/// Passes an operator's request to the nodes, and merges their responses. The status needs DESCRIBE on the cluster,
/// and leaves out the topics that the caller may not describe. A change needs ALTER, and a skip also DELETE on the
/// topic. Stateless.
record ScrubService(ClusterContext cluster, LocalScrubs local) implements ExtensionService<ScrubRequest, ScrubStatus> {
    static final PeerCall<ScrubRequest, ScrubStatus> STATUS =
            new PeerCall<>(ScrubRequest.EXTENSION, Purpose.SCRUB, 3_000).onSlot(1);

    private static final PeerCall<ScrubRequest, ScrubStatus> SKIP =
            new PeerCall<>(ScrubRequest.EXTENSION, Purpose.SCRUB, 120_000).onSlot(2);

    @Override
    public Extension<ScrubRequest, ScrubStatus> extension() {
        return ScrubRequest.EXTENSION;
    }

    @Override
    public void authorize(ScrubRequest request, ClientPermissions permissions) {
        AclOperation operation =
                request instanceof ScrubRequest.DescribeScrub ? AclOperation.DESCRIBE : AclOperation.ALTER;
        ExtensionService.require(permissions, Permission.ofCluster(operation).onCluster());
        if (request instanceof ScrubRequest.SkipDamage skip)
            ExtensionService.require(
                    permissions,
                    Permission.of(ResourceType.TOPIC, AclOperation.DELETE).on(skip.topic()));
    }

    @Override
    public ScrubStatus handle(ScrubRequest request, ClientPermissions permissions) {
        if (!(request instanceof ScrubRequest.SkipDamage skip)) return askAll(request, permissions, 0);
        var describe = new ScrubRequest.DescribeScrub();
        return askAll(describe, permissions, skip(skip, askAll(describe, permissions, 0)));
    }

    private ScrubStatus askAll(ScrubRequest request, ClientPermissions permissions, long skipped) {
        var responses =
                STATUS.sendToEach(cluster, cluster.metadata().image().nodes().keySet(), request, local::handle);
        Collection<ScrubStatus> all = responses.byNode().values();
        Permission describe = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);
        return new ScrubStatus(
                all.stream().flatMap(one -> one.nodes().stream()).toList(),
                all.stream()
                        .flatMap(one -> one.damage().stream())
                        .filter(range -> permissions.isAllowed(describe.on(range.topic())))
                        .toList(),
                responses.missingNodes(),
                skipped);
    }

    /// One replica after the other, so that the later ones copy what the first has put into the gap.
    private long skip(ScrubRequest.SkipDamage skip, ScrubStatus before) {
        List<Integer> silent = before.silentNodes();
        if (skip.firstOffset() < 0 || skip.lastOffset() < skip.firstOffset() || skip.lastOffset() == Long.MAX_VALUE)
            throw new InvalidRequestException(
                    "Offsets " + skip.firstOffset() + " to " + skip.lastOffset() + " are not a valid range.");
        List<Integer> replicas = cluster.metadata()
                .image()
                .topic(skip.topic())
                .filter(topic -> skip.partition() >= 0
                        && skip.partition() < topic.partitions().size())
                .map(topic -> topic.partitions().get(skip.partition()).replicas())
                .orElseThrow(() -> new UnknownTopicOrPartitionException(
                        "There is no partition " + skip.partition() + " of topic " + skip.topic() + "."));
        for (int node : replicas) {
            if (silent.contains(node) && !skip.force())
                throw new InvalidRequestException(
                        "Node " + node + " does not respond, and may have these records. Start it, or use --force.");
        }
        recordLoss(skip, before);
        long skipped = 0;
        for (int node : replicas) {
            if (silent.contains(node)) continue;
            ScrubStatus status = SKIP.send(cluster, node, skip, local::handle)
                    .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                            PeerCall.isSilence(failure)
                                    ? new TimeoutException("Node " + node + " did not finish the skip. Try again.")
                                    : failure))
                    .join();
            skipped = Math.max(skipped, status.skippedOffsets());
        }
        return skipped;
    }

    /// It comes first, so that no crash leaves a skip unrecorded. Until the skip, the records cannot be read either.
    private void recordLoss(ScrubRequest.SkipDamage skip, ScrubStatus status) {
        List<ScrubStatus.Damage> ranges = status.damage().stream()
                .filter(range -> range.topic().equals(skip.topic()) && range.partition() == skip.partition())
                .filter(range -> range.firstOffset() <= skip.lastOffset() && range.lastOffset() >= skip.firstOffset())
                .toList();
        boolean isListCut = status.nodes().stream()
                        .mapToLong(ScrubStatus.NodeScrub::damagedRanges)
                        .sum()
                > status.damage().size();
        TopicImage topic = cluster.metadata().image().topic(skip.topic()).orElse(null);
        if (topic == null || (ranges.isEmpty() && !isListCut)) return;
        long first = isListCut
                ? 0
                : ranges.stream()
                        .mapToLong(ScrubStatus.Damage::firstOffset)
                        .min()
                        .orElseThrow();
        long last = isListCut
                ? Long.MAX_VALUE
                : ranges.stream()
                        .mapToLong(ScrubStatus.Damage::lastOffset)
                        .max()
                        .orElseThrow();
        new LossReports(cluster)
                .await(new Loss(
                        Loss.Cause.SKIP,
                        0,
                        cluster.node().clock().nowMs(),
                        topic.id(),
                        skip.partition(),
                        topic.partitions().get(skip.partition()).leaderEpoch(),
                        Math.max(first, skip.firstOffset()),
                        Math.min(last, skip.lastOffset()) + 1));
    }

    @Override
    public List<AdminChange> changes(ScrubRequest request, short errorCode) {
        return switch (request) {
            case ScrubRequest.DescribeScrub _ -> List.of();
            case ScrubRequest.StartScrub _ -> List.of(AdminChange.of("scrub started", errorCode));
            case ScrubRequest.SkipDamage skip ->
                List.of(AdminChange.of("damaged records skipped", errorCode)
                        .with("topic", skip.topic())
                        .with("partition", skip.partition())
                        .with("firstOffset", skip.firstOffset())
                        .with("lastOffset", skip.lastOffset()));
        };
    }
}

package io.chronik.server.trash;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.controller.configs.TrashSettings;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.Costs;
import io.chronik.protocol.cost.Proposal;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.CostSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Tells which deletions the trash could not undo. Stateless.
record TrashCosts(ClusterContext cluster, TrashRelief relief) {
    private static final PeerCall<Topics, Topics> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_UNDO_OUTLOOK, "the outlook of an undo", Topics.class, Topics.class),
            PeerNetwork.Purpose.TRASH,
            2_000);

    /// The topics that would be deleted, and in the response those that a node would not keep.
    private record Topics(List<String> topics) {}

    /// Asks the nodes with a replica of a topic. One that would not keep it purges it everywhere. Blocks.
    UndoOutlook outlook(List<String> names) {
        ClusterImage image = cluster.metadata().image();
        if (retentionMs(image) == 0) return new UndoOutlook(false, Map.of(), List.of());
        Topics request = new Topics(names);
        Map<Integer, CompletableFuture<Topics>> asked = new TreeMap<>();
        existing(request, image).stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .distinct()
                .forEach(node -> asked.put(node, ask(node, request)));
        Map<String, List<Integer>> fullNodes = new TreeMap<>();
        List<Integer> silentNodes = new ArrayList<>();
        asked.forEach((node, response) -> {
            try {
                for (String topic : response.join().topics)
                    fullNodes.computeIfAbsent(topic, _ -> new ArrayList<>()).add(node);
            } catch (CompletionException silence) {
                silentNodes.add(node);
            }
        });
        return new UndoOutlook(true, fullNodes, silentNodes);
    }

    /// A shorter retention purges topics that are in the trash now, and so can a higher demand for free space.
    List<Cost> ofSettings(CostSource.Proposed change, ClientPermissions permissions) {
        long retentionMs = retentionMs(change.after());
        long nowMs = cluster.node().clock().retentionNowMs();
        List<TrashedTopic> all = change.before().trash().oldestFirst();
        List<Cost> costs = new ArrayList<>();
        if (retentionMs < retentionMs(change.before()))
            purging(
                            "the trash purges ",
                            all.stream().filter(topic -> nowMs - topic.deletedMs() >= retentionMs || retentionMs == 0),
                            permissions)
                    .ifPresent(costs::add);
        if (change.proposals().stream().anyMatch(proposal -> raisesMinFree(proposal, change.before())))
            purging(
                            "a node with less free space than " + TrashSettings.MIN_FREE_BYTES + " purges ",
                            all.stream(),
                            permissions)
                    .ifPresent(costs::add);
        return costs;
    }

    /// The setting's default depends on the disk, so setting it for the first time counts too.
    private static boolean raisesMinFree(Proposal proposal, ClusterImage before) {
        if (!(proposal instanceof Proposal.Configure configure)) return false;
        String value = configure.set().get(TrashSettings.MIN_FREE_BYTES);
        String old = before.configOf(configure.resource()).getOrDefault(TrashSettings.MIN_FREE_BYTES, "0");
        return value != null && Long.parseLong(value.strip()) > Long.parseLong(old.strip());
    }

    private static Optional<Cost> purging(String start, Stream<TrashedTopic> topics, ClientPermissions permissions) {
        List<String> names = topics.map(TrashedTopic::name)
                .map(name -> TrashAuthorization.maySee(name, permissions) ? name : "a topic that you may not describe")
                .distinct()
                .toList();
        if (names.isEmpty()) return Optional.empty();
        return Optional.of(new Cost(Cost.Kind.NO_UNDO, "", start + Costs.some(names, ", ")));
    }

    private long retentionMs(ClusterImage image) {
        return TrashService.status(cluster, image).retentionMs();
    }

    /// The timeout is also for this node, whose stalled disk must not delay a deletion.
    private CompletableFuture<Topics> ask(int node, Topics request) {
        return CALL.send(cluster, node, request, this::local).orTimeout(CALL.timeoutMs(), TimeUnit.MILLISECONDS);
    }

    void respondToPeer(ClientRequest request) {
        CALL.respond(request, this::local);
    }

    private Topics local(Topics request) {
        return new Topics(relief.wouldPurge(existing(request, cluster.metadata().image())).stream()
                .map(TopicImage::name)
                .toList());
    }

    private static List<TopicImage> existing(Topics request, ClusterImage image) {
        return request.topics().stream()
                .flatMap(name -> image.topic(name).stream())
                .toList();
    }
}

package io.chronik.server.trash;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.extension.ExtensionService;
import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.trash.UndoOutlook;
import io.chronik.protocol.trash.UndoRequest;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/// Asks the nodes with a replica of a topic whether they would keep it in the trash. One that would not purges it
/// everywhere. Stateless.
record UndoService(ClusterContext cluster, TrashRelief relief) implements ExtensionService<UndoRequest, UndoOutlook> {
    private static final PeerCall<UndoRequest, Unkept> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_UNDO_OUTLOOK, "the outlook of an undo", UndoRequest.class, Unkept.class),
            PeerNetwork.Purpose.TRASH,
            2_000);

    private record Unkept(List<String> topics) {}

    @Override
    public Extension<UndoRequest, UndoOutlook> extension() {
        return UndoRequest.extension();
    }

    /// The response leaves out what the client may not describe.
    @Override
    public void authorize(UndoRequest request, ClientPermissions permissions) {}

    @Override
    public UndoOutlook handle(UndoRequest request, ClientPermissions permissions) {
        ClusterImage image = cluster.metadata().image();
        UndoRequest visible = new UndoRequest(request.topics().stream()
                .distinct()
                .filter(topic -> TrashAuthorization.maySee(topic, permissions))
                .toList());
        Map<Integer, CompletableFuture<Unkept>> asked = new TreeMap<>();
        existing(visible, image).stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .distinct()
                .forEach(node -> asked.put(node, ask(node, visible)));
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
        return new UndoOutlook(fullNodes, silentNodes);
    }

    /// The timeout is also for this node, whose stalled disk must not delay a deletion.
    private CompletableFuture<Unkept> ask(int node, UndoRequest request) {
        return CALL.send(cluster, node, request, this::local).orTimeout(CALL.timeoutMs(), TimeUnit.MILLISECONDS);
    }

    void respondToPeer(ClientRequest request) {
        CALL.respond(request, this::local);
    }

    private Unkept local(UndoRequest request) {
        return new Unkept(relief.wouldPurge(existing(request, cluster.metadata().image())).stream()
                .map(TopicImage::name)
                .toList());
    }

    private static List<TopicImage> existing(UndoRequest request, ClusterImage image) {
        return request.topics().stream()
                .flatMap(name -> image.topic(name).stream())
                .toList();
    }

    @Override
    public List<AdminChange> changes(UndoRequest request, short errorCode) {
        return List.of();
    }
}

package io.chronik.tiers.backup.cut;

import io.chronik.api.extension.PeerCall;
import io.chronik.api.records.CommitPause;
import io.chronik.base.Tags;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.feature.ClusterContext;
import io.chronik.tiers.copy.Copier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;

/// Carries the requests of a cut between nodes, and serves them on this one. Thread-safe.
public record NodeCuts(ClusterContext cluster, Copier copier) implements CutNodes {
    private static final PeerCall<CutNodes.Request, CutNodes.Response> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_CUT, "consistent backups", CutNodes.Request.class, CutNodes.Response.class),
            PeerNetwork.Purpose.BACKUP,
            5_000);

    @Override
    public Map<Integer, CutNodes.Response> send(Collection<Integer> nodeIds, CutNodes.Request request) {
        Map<Integer, CompletableFuture<CutNodes.Response>> sent = new TreeMap<>();
        for (int nodeId : nodeIds) sent.put(nodeId, CALL.send(cluster, nodeId, request, this::serve));
        awaitAll(sent.values(), CALL.timeoutMs());
        Map<Integer, CutNodes.Response> responses = new TreeMap<>();
        sent.forEach((nodeId, response) -> {
            if (hasSucceeded(response)) responses.put(nodeId, response.resultNow());
        });
        return responses;
    }

    /// Serves the controller's request. Blocks.
    public void handle(ClientRequest request) {
        CALL.respond(request, this::serve);
    }

    private CutNodes.Response serve(CutNodes.Request request) {
        return switch (request) {
            case PauseCommits() -> new CutNodes.Response(cluster.commits().drain(CommitPause.BACKUP), List.of());
            case ResumeCommits() -> new CutNodes.Response(cluster.commits().resume(CommitPause.BACKUP), List.of());
            case MarkTopics(long cutId, List<Uuid> topicIds) -> {
                Set<Uuid> wanted = Set.copyOf(topicIds);
                yield new CutNodes.Response(
                        List.of(),
                        copier.mark(cutId, id -> wanted.contains(id.topicId())).join());
            }
            case GetMarks(List<Long> cutIds) ->
                new CutNodes.Response(List.of(), copier.marks(cutIds).join());
        };
    }

    private static void awaitAll(Collection<? extends CompletableFuture<?>> futures, long timeoutMs) {
        CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> true)
                .completeOnTimeout(false, timeoutMs, TimeUnit.MILLISECONDS)
                .join();
    }

    private static boolean hasSucceeded(Future<?> future) {
        return future.state() == Future.State.SUCCESS;
    }
}

package io.chronik.search.node;

import io.chronik.api.ServiceCluster;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.child.ChildAccess;
import io.chronik.api.client.Impersonation;
import io.chronik.http.protocol.Pause;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.message.SearchResponse;
import io.chronik.search.protocol.SearchCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/// Takes an authorized search to the best copies of its indexes, and to others if that fails. Thread-safe.
final class SearchDispatcher {
    /// How long a search waits for a child that is starting.
    private static final long START_WAIT_MS = 20_000;

    /// How long it waits otherwise: another node may not have the latest metadata yet.
    private static final long RETRY_WAIT_MS = 2_000;

    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    /// A search that crashes the child is not repeated more often than this.
    private static final int MAX_ATTEMPTS = 3;

    private final ServiceCluster cluster;
    private final IndexedTopics topics;
    private final LocalIndexes local;
    private final SearchPeers peers;
    private final SearchSlots running;

    /// Separate from `running`, or two nodes could fill their slots with searches that wait for each other.
    private final SearchSlots forwarding;

    SearchDispatcher(
            ServiceCluster cluster,
            SearchSettings settings,
            IndexedTopics topics,
            LocalIndexes local,
            SearchPeers peers) {
        this.cluster = cluster;
        this.topics = topics;
        this.local = local;
        this.peers = peers;
        running = settings.newSlots();
        forwarding = settings.newSlots();
    }

    /// @throws SearchRefused if no copy can serve the search
    SearchResponse.Reply dispatch(SearchPeerRequest.Execute request) {
        long startMs = LocalIndexes.nowMs();
        Map<Integer, String> failed = new TreeMap<>();
        int attempts = 0;
        while (true) {
            cluster.node().guard().requireEnabled();
            List<IndexCopy> copies = findCopies(request.topics(), failed.keySet());
            Map<Integer, List<String>> plan = CopyChoice.choose(copies);
            Set<String> missing = new TreeSet<>(request.topics());
            plan.values().forEach(served -> served.forEach(missing::remove));
            if (missing.isEmpty()) {
                Optional<SearchResponse.Reply> reply = run(plan, request, failed);
                if (reply.isPresent()) return reply.get();
                if (++attempts == MAX_ATTEMPTS) throw unavailable(request.topics(), copies, failed);
                continue;
            }
            boolean isStarting = copies.stream().anyMatch(IndexCopy::isStarting);
            if (LocalIndexes.nowMs() - startMs > (isStarting ? START_WAIT_MS : RETRY_WAIT_MS) && failed.isEmpty())
                throw unavailable(missing, copies, failed);
            Pause.of(RETRY_PAUSE);
            failed.clear();
        }
    }

    /// Asks this node and then the others, until one has all indexes ready.
    private List<IndexCopy> findCopies(List<String> names, Set<Integer> skipped) {
        List<Uuid> ids = names.stream()
                .map(topics.current()::get)
                .filter(Objects::nonNull)
                .map(topic -> topic.spec().topicId())
                .toList();
        if (ids.size() < names.size())
            throw new SearchRefused(404, "index_not_found_exception", "An index was deleted during the search.");
        Set<Integer> nodes = new LinkedHashSet<>(List.of(cluster.nodeId()));
        IndexPlacement.ranking(
                        ids.getFirst(), cluster.metadata().image().nodes().values())
                .forEach(node -> nodes.add(node.id()));
        nodes.removeAll(skipped);
        List<IndexCopy> all = new ArrayList<>();
        for (int node : nodes) {
            List<IndexCopy> copies = copies(node, ids).join();
            if (copies.stream().filter(IndexCopy::isReady).count() == ids.size()) return copies;
            all.addAll(copies);
        }
        return all;
    }

    CompletableFuture<List<IndexCopy>> copies(int node, List<Uuid> topicIds) {
        if (node != cluster.nodeId()) return peers.copies(node, topicIds);
        ClusterImage image = cluster.metadata().image();
        return CompletableFuture.completedFuture(topicIds.stream()
                .flatMap(id ->
                        image.topic(id).map(topic -> topics.current().get(topic.name())).flatMap(local::copy).stream())
                .toList());
    }

    /// Empty if a node has failed, which is then in `failed`.
    private Optional<SearchResponse.Reply> run(
            Map<Integer, List<String>> plan, SearchPeerRequest.Execute request, Map<Integer, String> failed) {
        ResultMerger merger = plan.size() > 1 ? new ResultMerger(request.body()) : null;
        long startMs = LocalIndexes.nowMs();
        for (var part : plan.entrySet()) {
            OptionalLong elapsedMs = knowsContexts(cluster.metadata().image())
                    ? OptionalLong.of(LocalIndexes.nowMs() - startMs)
                    : OptionalLong.empty();
            Optional<String> body = merger == null ? request.body() : merger.bodyOfPart(elapsedMs);
            var execute = new SearchPeerRequest.Execute(request.clientId(), part.getValue(), body);
            PeerReply response = part.getKey() == cluster.nodeId()
                    ? execute(execute)
                    : forwarding.run(request.clientId(), () -> peers.execute(part.getKey(), execute));
            if (!(response instanceof PeerReply.Executed(SearchResponse.Reply reply))) {
                failed.put(
                        part.getKey(),
                        response instanceof PeerReply.Failed(String reason) ? reason : "unexpected response");
                return Optional.empty();
            }
            if (merger == null || reply.status() != 200) return Optional.of(reply);
            merger.add(reply.json());
        }
        return Optional.ofNullable(merger).map(all -> new SearchResponse.Reply(200, all.result()));
    }

    /// An older release rejects a body that has a [SearchContext].
    static boolean knowsContexts(ClusterImage image) {
        return image.nodes().values().stream()
                .allMatch(node -> node.fenced() || node.metadataVersions().newest() >= MetadataVersions.LOST_HISTORY);
    }

    /// Runs the request in this node's child.
    PeerReply execute(SearchPeerRequest.Execute request) {
        ChildAccess own = ChildAccess.of(cluster.client(), Impersonation.OF_NODE);
        ChildAccess asClient = new ChildAccess(own.host(), own.port(), request.clientId(), own.keys());
        boolean readsAllSchemas = readsAllSchemas(request.clientId());
        SearchCall call = request.body()
                .<SearchCall>map(body -> new SearchCall.Search(asClient, readsAllSchemas, request.topics(), body))
                .orElseGet(() ->
                        new SearchCall.Mapping(Optional.of(asClient).filter(_ -> !readsAllSchemas), request.topics()));
        try {
            return running.run(request.clientId(), () -> local.process().call(call));
        } catch (SearchRefused e) {
            return new PeerReply.Executed(SearchErrors.reply(e));
        }
    }

    private boolean readsAllSchemas(String clientId) {
        return Impersonation.of(clientId)
                .map(client -> cluster.security().permissionsOf(Caller.ofHttp(client.principal(), client.from())))
                .filter(ClientPermissions::readsAllSchemas)
                .isPresent();
    }

    private SearchRefused unavailable(Collection<String> names, List<IndexCopy> copies, Map<Integer, String> failed) {
        Map<Integer, String> reasons = new TreeMap<>();
        for (String name : names) {
            IndexedTopics.Placed topic = topics.current().get(name);
            if (topic != null) topic.holders().forEach(node -> reasons.put(node, peers.problemOf(node)));
        }
        for (IndexCopy copy : copies) {
            if (names.contains(copy.status().topic()))
                reasons.put(copy.status().node(), copy.status().problem().orElse("the search process is starting"));
        }
        reasons.putAll(failed);
        return SearchErrors.unavailable("No node can search " + names + " at the moment"
                + reasons.entrySet().stream()
                        .map(each -> "; node " + each.getKey() + ": " + each.getValue())
                        .collect(Collectors.joining())
                + ". Try again.");
    }
}

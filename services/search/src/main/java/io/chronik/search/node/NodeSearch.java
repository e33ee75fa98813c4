package io.chronik.search.node;

import io.chronik.api.ServiceCluster;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.client.Impersonation;
import io.chronik.net.ClientRequest;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.message.IndexStatus;
import io.chronik.search.message.SearchResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/// Search on one node, for HTTP and the CLI alike: it authorizes, dispatches, counts and audits each request. Its
/// methods block, except [#onMetadataChanged]. Thread-safe.
public final class NodeSearch implements AutoCloseable {
    /// The client id of callers that have none.
    private static final String CLIENT_ID = "chronik-search";

    private static final String NO_HITS = """
            {"took":0,"timed_out":false,"_shards":{"total":0,"successful":0,"skipped":0,"failed":0},\
            "hits":{"total":{"value":0,"relation":"eq"},"max_score":null,"hits":[]},\
            "chronik":{"building":false,"building_topics":[],"removed_hits":0}}""";

    private final ServiceCluster cluster;
    private final IndexedTopics topics;
    private final SearchPeers peers;
    private final LocalIndexes local;
    private final SearchDispatcher dispatcher;
    private final SearchMetrics metrics;

    public NodeSearch(ServiceCluster cluster) {
        this.cluster = cluster;
        SearchSettings settings = new SearchSettings(cluster);
        peers = new SearchPeers(cluster);
        topics = new IndexedTopics(cluster.metadata()::image, settings);
        local = new LocalIndexes(cluster, settings, topics, peers);
        dispatcher = new SearchDispatcher(cluster, settings, topics, local, peers);
        metrics = new SearchMetrics(local);
    }

    public void onMetadataChanged() {
        local.onMetadataChanged();
    }

    /// @param body the JSON of Elasticsearch's `_search`
    public SearchResponse.Reply search(Caller caller, TopicSelector selector, String body) {
        return serve(caller, selector, Optional.of(body));
    }

    public SearchResponse.Reply mapping(Caller caller, TopicSelector selector) {
        return serve(caller, selector, Optional.empty());
    }

    private SearchResponse.Reply serve(Caller caller, TopicSelector selector, Optional<String> body) {
        long startNs = System.nanoTime();
        List<String> names = selector.expressions();
        SearchResponse.Reply reply;
        try {
            body.ifPresent(JsonTrees::requireSmall);
            names = resolve(caller, selector);
            reply = names.isEmpty()
                    ? new SearchResponse.Reply(200, body.isPresent() ? NO_HITS : "{}")
                    : dispatch(caller, names, body);
        } catch (SearchRefused e) {
            reply = SearchErrors.reply(e);
        }
        long elapsedUs = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - startNs);
        if (body.isPresent()) metrics.onSearch(reply.status(), elapsedUs);
        // The authorizer has logged a denial already, with a rate limit.
        if (reply.status() == 403) return reply;
        AdminChange event = AdminChange.of(
                        body.isPresent() ? "topics searched" : "search mapping read", Errors.NONE.code())
                .with("topics", String.join(",", names))
                .with("status", reply.status())
                .with("elapsedMs", elapsedUs / 1_000);
        var _ = cluster.security()
                .audit(caller, body.map(text -> event.with("request", text)).orElse(event));
        return reply;
    }

    private List<String> resolve(Caller caller, TopicSelector selector) {
        return selector.resolve(
                topics.current().keySet(),
                topic -> cluster.metadata().image().topic(topic).isPresent(),
                cluster.security().permissionsOf(caller));
    }

    private SearchResponse.Reply dispatch(Caller caller, List<String> names, Optional<String> body) {
        String clientId = caller.clientId().isEmpty() ? CLIENT_ID : caller.clientId();
        return dispatcher.dispatch(new SearchPeerRequest.Execute(
                new Impersonation(caller.principal(), caller.address(), clientId).clientId(), names, body));
    }

    /// The copies of the indexes that match one of the patterns and that the caller may describe, by topic and node.
    public List<IndexStatus> indexes(Caller caller, List<String> patterns) {
        ClientPermissions permissions = cluster.security().permissionsOf(caller);
        List<IndexedTopics.Placed> visible = topics.current().values().stream()
                .filter(topic -> patterns.stream()
                        .anyMatch(pattern ->
                                TopicSelector.matches(pattern, topic.spec().topic())))
                .filter(topic -> permissions.isAllowed(
                        TopicSelector.DESCRIBE.on(topic.spec().topic())))
                .toList();
        if (visible.isEmpty()) return List.of();
        List<Uuid> ids = visible.stream().map(topic -> topic.spec().topicId()).toList();
        List<CompletableFuture<List<IndexCopy>>> responses = cluster.metadata().image().nodes().keySet().stream()
                .map(node -> dispatcher.copies(node, ids))
                .toList();
        // The first of two equal elements stays in the set.
        SortedSet<IndexStatus> all =
                new TreeSet<>(Comparator.comparing(IndexStatus::topic).thenComparingInt(IndexStatus::node));
        responses.forEach(response -> response.join().forEach(copy -> all.add(copy.status())));
        for (IndexedTopics.Placed topic : visible) {
            for (int node : topic.holders())
                all.add(IndexCopy.unavailable(topic.spec().topic(), node, peers.problemOf(node))
                        .status());
        }
        return List.copyOf(all);
    }

    /// Whether every node accepts a [SearchContext] in a request.
    public boolean knowsContexts() {
        return SearchDispatcher.knowsContexts(cluster.metadata().image());
    }

    public void onPeerRequest(ClientRequest carrier) {
        SearchPeers.SEARCH.respond(carrier, request -> switch (request) {
            case SearchPeerRequest.ListCopies(List<Uuid> ids) ->
                new PeerReply.Copies(dispatcher.copies(cluster.nodeId(), ids).join());
            case SearchPeerRequest.Execute execute -> dispatcher.execute(execute);
        });
    }

    public List<String> findings() {
        return local.findings();
    }

    SearchMetrics metrics() {
        return metrics;
    }

    @Override
    public void close() {
        local.close();
    }
}

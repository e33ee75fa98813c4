package io.chronik.search.child;

import io.chronik.admin.scan.ClusterSource;
import io.chronik.api.child.ChildAccess;
import io.chronik.api.child.ChildServer;
import io.chronik.api.history.LogFacts;
import io.chronik.host.startup.CodecLibraries;
import io.chronik.search.index.Indexes;
import io.chronik.search.message.LogsRequest;
import io.chronik.search.message.SearchResponse;
import io.chronik.search.protocol.SearchCall;
import io.chronik.search.query.Searches;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The main class of a node's search process. Its argument is the directory of the indexes.
public final class SearchChild implements ChildServer.Handler<SearchCall, SearchResponse> {
    /// An index waits this long for a leader that hangs.
    private static final int INDEXING_TIMEOUT_MS = 10_000;

    private final Indexes indexes;
    private final Searches searches;
    private final CallerSources callers = new CallerSources(access -> new ClusterSource(access.clientProperties()));
    private @Nullable ChildAccess ownAccess;
    private @Nullable ClusterSource ownSource;

    private SearchChild(Path directory) {
        indexes = new Indexes(directory, Runtime.getRuntime().maxMemory());
        searches = new Searches(indexes, InstantSource.system());
    }

    /// The arguments are the directory of the indexes, and the node's temporary directory.
    public static void main(String[] arguments) {
        // Each index has a virtual thread, so this is how many cores indexing can use, apart from merges.
        int cores = Math.max(2, Runtime.getRuntime().availableProcessors() / 2);
        System.setProperty("jdk.virtualThreadScheduler.parallelism", Integer.toString(cores));
        // Lucene announces its use of the Vector API on standard error, which the node would log as warnings.
        Logger.getLogger("").setLevel(Level.SEVERE);
        ChildServer.serve(SearchCall.PROTOCOL, () -> {
            // Now, because a codec that fails to unpack at its first batch would end all indexes.
            CodecLibraries.load(List.of(Path.of(System.getProperty("java.io.tmpdir")), Path.of(arguments[1])));
            return new SearchChild(Path.of(arguments[0]));
        });
    }

    @Override
    public SearchResponse handle(SearchCall call) {
        return switch (call) {
            case SearchCall.Assign assign -> assign(assign);
            case SearchCall.Mapping mapping ->
                mapping.access()
                        .map(access -> callers.using(access, source -> searches.mapping(source, mapping.topics())))
                        .orElseGet(() -> searches.mapping(null, mapping.topics()));
            case SearchCall.Search search ->
                callers.using(
                        search.access(),
                        source -> searches.search(source, search.readsAllSchemas(), search.topics(), search.body()));
        };
    }

    private synchronized SearchResponse assign(SearchCall.Assign assign) {
        callers.closeUnused();
        ClusterSource previous = ownSource;
        ClusterSource source =
                previous != null && assign.access().equals(ownAccess) ? previous : connect(assign.access());
        ownAccess = assign.access();
        ownSource = source;
        long mergeBytes = indexes.grant(assign.room());
        var statuses = indexes.assign(
                source, (id, partitions) -> facts(source, id, partitions), assign.settings(), assign.indexes());
        if (previous != null && !previous.equals(source)) previous.close();
        return new SearchResponse.Assigned(statuses, mergeBytes);
    }

    private static List<LogFacts> facts(ClusterSource node, Uuid topicId, List<Integer> partitions) {
        return node.ask(LogsRequest.EXTENSION, new LogsRequest(topicId, partitions), "the state of a log")
                .map(LogsRequest.Logs::logs)
                .orElse(List.of());
    }

    /// Connects without retries, so that one partition's failure does not hold up the others.
    private static ClusterSource connect(ChildAccess access) {
        Map<String, Object> properties = access.clientProperties();
        properties.put("request.timeout.ms", INDEXING_TIMEOUT_MS);
        return new ClusterSource(properties, Duration.ZERO);
    }

    @Override
    public void close() {
        indexes.close();
    }
}

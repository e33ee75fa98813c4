package io.chronik.search;

import io.chronik.api.FindingKind;
import io.chronik.api.Service;
import io.chronik.api.ServiceCluster;
import io.chronik.api.ServiceNode;
import io.chronik.api.ServingNode;
import io.chronik.api.extension.Extensions;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.host.config.NodeSettings;
import io.chronik.http.protocol.HttpError;
import io.chronik.metadata.ImageDelta;
import io.chronik.search.http.SearchRoutes;
import io.chronik.search.node.LogsService;
import io.chronik.search.node.NodeSearch;
import io.chronik.search.node.SearchConfig;
import io.chronik.search.node.SearchMetrics;
import io.chronik.search.node.SearchService;
import io.chronik.search.node.SearchSettings;
import java.nio.file.Files;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/// Adds search to a node. Everything else is loaded by the first topic with an index, or the first request.
public final class SearchFeature implements Service {
    private final Lazy<NodeSearch> search =
            new Lazy<>(() -> cluster().node().guard().build(() -> new NodeSearch(cluster())));
    private volatile @Nullable ServiceCluster cluster;

    @Override
    public String name() {
        return "search";
    }

    @Override
    public boolean isOptional() {
        return true;
    }

    @Override
    public void checkSettings(NodeSettings settings, List<String> problems) {
        if (settings.isSet(SearchSettings.EMBEDDING_URL)) SearchSettings.check(settings, problems);
    }

    @Override
    public void configure(ServiceNode node) {
        Lazy<SearchRoutes> routes =
                new Lazy<>(() -> new SearchRoutes(search, node.router().buffers()));
        node.router()
                .addLazily(
                        List.of("/v1/search", "/_search", "/_count", "/_mapping", "/_cat", "/_vector"),
                        () -> routes.get().reserved());
        node.router().fallBackTo(() -> routes.get().fallback());
        node.metrics().register(families -> SearchMetrics.collect(families, search.ifBuilt()));
        node.health()
                .add(
                        FindingKind.SEARCH,
                        () -> search.ifBuilt().map(built -> built.findings()).orElse(List.of()));
    }

    @Override
    public void install(ServiceCluster context) {
        cluster = context;
        context.node().lifecycle().onStop(search);
        context.node().guard().onDisabled(search::close);
        Extensions.serve(context, Tags.SEARCH, () -> new SearchService(search.get()));
        Extensions.serve(context, Tags.SEARCH_LOGS, () -> new LogsService(context));
        Extensions.servePeers(
                context.apis(), Tags.PEER_SEARCH, request -> search.get().onPeerRequest(request));
    }

    @Override
    public void start(ServingNode serving) {
        // Registered again, so that indexing ends before the replicas close.
        serving.node().lifecycle().onStop(search);
        if (Files.exists(serving.config().storage().directory().resolve(SearchSettings.DIRECTORY)))
            search.get().onMetadataChanged();
        serving.cluster().metadata().addListener(this::onImage);
    }

    /// A node that has an index also looks at the metadata every second.
    private void onImage(ImageDelta delta) {
        boolean mayMoveIndexes = search.ifBuilt().isPresent()
                && !(delta.configs().isEmpty() && delta.nodes().isEmpty());
        if (mayMoveIndexes || enablesSearch(delta)) search.get().onMetadataChanged();
    }

    private static boolean enablesSearch(ImageDelta delta) {
        for (ConfigResource resource : delta.configs()) {
            if (delta.after().configOf(resource).containsKey(SearchConfig.ENABLE)) return true;
        }
        return false;
    }

    private ServiceCluster cluster() {
        ServiceCluster installed = cluster;
        if (installed == null) throw new HttpError(503, "this node is still starting");
        return installed;
    }
}

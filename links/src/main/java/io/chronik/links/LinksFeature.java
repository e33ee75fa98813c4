package io.chronik.links;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.verify.SourceRead;
import io.chronik.base.Lazy;
import io.chronik.links.control.LinkChanges;
import io.chronik.links.fetch.MirrorFetchers;
import io.chronik.links.progress.LinkMetrics;
import io.chronik.links.service.LeaderBarrier;
import io.chronik.links.service.NodeLinks;
import io.chronik.links.verify.SourceReadService;
import io.chronik.server.extension.Extensions;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.Feature;
import io.chronik.server.feature.NodeContext;
import io.chronik.server.feature.ServingContext;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Adds cluster links to a node. The rest is loaded by the first request, or when the metadata first has a link.
public final class LinksFeature implements Feature {
    private volatile @Nullable Lazy<NodeLinks> links;

    @Override
    public String name() {
        return "links";
    }

    @Override
    public void configure(NodeContext node) {
        node.metrics()
                .register(families -> LinkMetrics.collect(
                        families,
                        ifUsed().map(used -> used.fetchers().reports()).orElse(List.of())));
        node.health().add(() -> ifUsed().map(used -> used.findings()).orElse(List.of()));
    }

    @Override
    public void install(ClusterContext cluster) {
        Lazy<NodeLinks> lazy = cluster.node().lifecycle().onStop(new Lazy<>(() -> new NodeLinks(cluster)));
        links = lazy;
        Extensions.serve(cluster, LinkClient.TAG, () -> lazy.get().service());
        Extensions.serve(
                cluster,
                SourceRead.TAG,
                () -> new SourceReadService(() -> cluster.metadata().image().links()));
        Extensions.decide(cluster, LinkChanges.TAG, () -> LinkChanges.DECISION);
        cluster.apis()
                .addInterBrokerExtension(
                        LeaderBarrier.TAG, request -> LeaderBarrier.handle(cluster.metadata(), request));
        cluster.apis()
                .addInterBrokerExtension(
                        MirrorFetchers.PROGRESS_TAG,
                        request -> Thread.startVirtualThread(
                                request.guarded(() -> lazy.get().fetchers().handle(request))));
    }

    @Override
    public void start(ServingContext serving) {
        Lazy<NodeLinks> lazy = requireNonNull(links);
        // Registered again, so that links stop while the node still serves the requests that they are waiting for.
        serving.node().lifecycle().onStop(lazy);
        serving.cluster().metadata().addListener(delta -> {
            if (!delta.links()) return;
            if (lazy.ifBuilt().isPresent() || !delta.after().links().links().isEmpty())
                lazy.get().onLinksChanged();
        });
    }

    private Optional<NodeLinks> ifUsed() {
        Lazy<NodeLinks> lazy = links;
        return lazy == null ? Optional.empty() : lazy.ifBuilt();
    }
}

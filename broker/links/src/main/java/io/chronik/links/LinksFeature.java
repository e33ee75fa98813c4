package io.chronik.links;

import static java.util.Objects.requireNonNull;

import io.chronik.api.FindingKind;
import io.chronik.api.extension.Extensions;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.host.config.NodeSettings;
import io.chronik.links.control.LinkChanges;
import io.chronik.links.progress.LinkMetrics;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.links.secret.LinkKeyFiles;
import io.chronik.links.secret.OperatorKey;
import io.chronik.links.service.LeaderBarrier;
import io.chronik.links.service.NodeLinks;
import io.chronik.links.survey.AccessService;
import io.chronik.links.survey.StateComparison;
import io.chronik.links.verify.SourceReadService;
import io.chronik.metadata.link.LinksImage;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.Feature;
import io.chronik.server.feature.NodeContext;
import io.chronik.server.feature.ServingContext;
import java.nio.file.Files;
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
    public void checkSettings(NodeSettings settings, List<String> problems) {
        if (settings.isSet(OperatorKey.SETTING)) OperatorKey.check(settings, problems);
    }

    @Override
    public void configure(NodeContext node) {
        node.metrics()
                .register(families -> LinkMetrics.collect(
                        families,
                        ifUsed().map(used -> used.fetchers().reports()).orElse(List.of())));
        node.health()
                .add(
                        FindingKind.LINK,
                        () -> ifUsed().map(used -> used.findings()).orElse(List.of()));
    }

    @Override
    public void install(ClusterContext cluster) {
        Lazy<NodeLinks> lazy = cluster.node().lifecycle().onStop(new Lazy<>(() -> new NodeLinks(cluster)));
        links = lazy;
        Extensions.serve(cluster, Tags.LINKS, () -> lazy.get().service());
        Extensions.serve(cluster, Tags.LINK_ACCESS, () -> new AccessService(cluster));
        Extensions.serve(
                cluster,
                Tags.LINK_SOURCE_READ,
                () -> new SourceReadService(
                        cluster, link -> StateComparison.of(cluster, link, StateComparison.THOROUGH_MS)));
        Extensions.servePeers(
                cluster.apis(), Tags.PEER_LINK_KEY, request -> new LinkCredentials(cluster).handle(request));
        ControllerDecision.serve(cluster, Tags.DECIDE_LINK, () -> LinkChanges.DECISION);
        Extensions.servePeers(
                cluster.apis(), Tags.PEER_LINK_BARRIER, request -> LeaderBarrier.handle(cluster, request));
        Extensions.servePeers(
                cluster.apis(),
                Tags.PEER_LINK_PROGRESS,
                request -> lazy.get().fetchers().handle(request));
    }

    @Override
    public void start(ServingContext serving) {
        Lazy<NodeLinks> lazy = requireNonNull(links);
        // Registered again, so that links stop while the node still serves the requests that they are waiting for.
        serving.node().lifecycle().onStop(lazy);
        if (Files.exists(serving.node().config().storage().directory().resolve(LinkKeyFiles.DIRECTORY)))
            deleteUnusedKeys(serving.cluster(), LinksImage.EMPTY);
        serving.cluster().metadata().addListener(delta -> {
            if (!delta.links()) return;
            if (!delta.before().links().links().equals(delta.after().links().links()))
                deleteUnusedKeys(serving.cluster(), delta.before().links());
            if (lazy.ifBuilt().isPresent() || !delta.after().links().links().isEmpty())
                lazy.get().onLinksChanged();
        });
    }

    private static void deleteUnusedKeys(ClusterContext cluster, LinksImage before) {
        Thread.startVirtualThread(() -> LinkKeyFiles.of(cluster)
                .deleteUnused(before, cluster.metadata().image().links(), System.currentTimeMillis()));
    }

    private Optional<NodeLinks> ifUsed() {
        Lazy<NodeLinks> lazy = links;
        return lazy == null ? Optional.empty() : lazy.ifBuilt();
    }
}

package io.chronik.links.service;

import io.chronik.api.extension.ExtensionService;
import io.chronik.links.control.ControllerReports;
import io.chronik.links.control.MirrorProgressReader;
import io.chronik.links.fetch.MirrorFetchers;
import io.chronik.links.progress.LinkFindings;
import io.chronik.links.supervisor.Supervisors;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.List;

/// Everything that a node runs for cluster links. Thread-safe.
public final class NodeLinks implements AutoCloseable {
    private final ClusterContext cluster;
    private final MirrorFetchers fetchers;
    private final Supervisors supervisors;

    public NodeLinks(ClusterContext cluster) {
        this.cluster = cluster;
        this.fetchers = new MirrorFetchers(cluster, new ControllerReports(cluster.metadata()));
        this.supervisors = new Supervisors(cluster, new MirrorProgressReader(fetchers));
    }

    public ExtensionService<?, ?> service() {
        return new LinkService(cluster, new MirrorProgressReader(fetchers));
    }

    public MirrorFetchers fetchers() {
        return fetchers;
    }

    public void onLinksChanged() {
        supervisors.onLinksChanged();
    }

    /// Only the controller reports what is in the metadata, so that it appears once.
    public List<String> findings() {
        List<String> findings = new ArrayList<>(LinkFindings.of(fetchers.reports()));
        if (cluster.metadata().controllerId() == cluster.nodeId())
            findings.addAll(LinkViews.findings(cluster.metadata().image()));
        return findings;
    }

    @Override
    public void close() {
        supervisors.close();
        fetchers.close();
    }
}

package io.chronik.server.feature;

import io.chronik.api.Service;
import io.chronik.host.config.NodeSettings;
import java.util.List;

/// Runs a [Service] among the node's other features.
public record ServiceFeature(Service service) implements Feature {
    @Override
    public String name() {
        return service.name();
    }

    @Override
    public boolean isOptional() {
        return service.isOptional();
    }

    @Override
    public void checkSettings(NodeSettings settings, List<String> problems) {
        service.checkSettings(settings, problems);
    }

    @Override
    public void configure(NodeContext node) throws Exception {
        service.configure(node);
    }

    @Override
    public void install(ClusterContext cluster) throws Exception {
        service.install(cluster);
    }

    @Override
    public void start(ServingContext serving) throws Exception {
        service.start(serving);
    }
}

package io.chronik.bench.broker;

import io.chronik.bench.machine.Volume;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A broker or a cluster with a [Volume] for each node.
public final class BrokersOnVolumes implements AutoCloseable {
    private final List<Volume> volumes = new ArrayList<>();
    private @Nullable Brokers brokers;

    /// Returns before they serve.
    public Brokers start(Recipe recipe, Path work, int nodes, Volume.Profile profile, int sizeGib) {
        while (volumes.size() < nodes) volumes.add(Volume.mount(work, profile, sizeGib));
        brokers = nodes == 1
                ? BrokerProcess.start(recipe, directories().getFirst())
                : BrokerCluster.start(recipe, directories());
        return brokers;
    }

    public List<Path> directories() {
        return volumes.stream().map(Volume::directory).toList();
    }

    @Override
    public void close() {
        if (brokers != null) brokers.close();
        volumes.forEach(Volume::close);
    }
}

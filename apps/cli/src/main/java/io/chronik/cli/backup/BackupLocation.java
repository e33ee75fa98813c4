package io.chronik.cli.backup;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.protocol.Failure;
import io.chronik.tiers.store.NodeStores;
import io.chronik.tiers.store.StoreSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that name a store, and say how to reach it, in the same way as for a node.
public final class BackupLocation {
    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "The store, s3://BUCKET/PREFIX or file:///DIR (default: chronik.storage.url).")
    private @Nullable String url;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "A node's server.properties file, for the settings of the store.")
    private @Nullable Path config;

    @Option(
            names = {"-s", "--set"},
            paramLabel = "KEY=VALUE",
            description = "A broker setting, such as chronik.storage.s3.endpoint. Can be repeated.")
    private List<String> sets = new ArrayList<>();

    boolean isGiven() {
        return url != null || config != null || !sets.isEmpty();
    }

    NodeSettings settings() {
        List<String> all = new ArrayList<>(sets);
        if (url != null) all.add(StoreSettings.URL + "=" + url);
        return settings(config, all);
    }

    /// The settings of a node with this file, these overrides and this environment.
    public static NodeSettings settings(@Nullable Path config, List<String> sets) {
        try {
            return new NodeConfigLoader(new KafkaConfigCatalog(), StoreSettings::check)
                    .load(config, System.getenv(), sets, StartFlags.NONE)
                    .settings();
        } catch (ConfigProblem problem) {
            throw new Failure(String.join("; ", problem.lines()), problem);
        }
    }

    /// The named store is the own one. A restored cluster's backup can also refer to others.
    NodeStores open() {
        NodeSettings settings = settings();
        Optional<String> own = StoreSettings.url(settings);
        if (own.isEmpty())
            throw new Failure(
                    "no object store is given; pass --url, or a --config file that sets " + StoreSettings.URL);
        return new NodeStores(own, any -> ObjectStores.open(any, StoreSettings.options(settings)));
    }
}

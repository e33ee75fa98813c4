package io.chronik.server.feature;

import io.chronik.server.config.NodeSettings;
import io.chronik.server.startup.StartFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The features of one node, in the order in which they are called: the [SecurityProvider], then the others by name.
public final class Features {
    private final List<Feature> all;

    private Features(List<Feature> all) {
        this.all = all;
    }

    /// New instances of all features on the class path.
    public static Features discover() {
        List<Feature> found = new ArrayList<>();
        ServiceLoader.load(Feature.class, Feature.class.getClassLoader()).forEach(found::add);
        return of(found);
    }

    /// @throws IllegalArgumentException if two features have the same name
    public static Features of(List<? extends Feature> features) {
        Map<String, Feature> byName = new TreeMap<>();
        for (Feature feature : features) {
            if (byName.put(feature.name(), feature) != null)
                throw new IllegalArgumentException("two features are named " + feature.name());
        }
        List<Feature> ordered = new ArrayList<>();
        for (Feature feature : byName.values())
            ordered.add(feature instanceof SecurityProvider ? 0 : ordered.size(), feature);
        return new Features(List.copyOf(ordered));
    }

    public void checkSettings(NodeSettings settings, List<String> problems) {
        for (Feature feature : all) feature.checkSettings(settings, problems);
    }

    /// The features that run with these settings.
    ///
    /// @throws StartFailure unless exactly one of them is a [SecurityProvider]
    public Features enabledBy(NodeSettings settings) {
        List<Feature> enabled = new ArrayList<>();
        int providers = 0;
        for (Feature feature : all) {
            if (!feature.isEnabled(settings)) continue;
            enabled.add(feature);
            if (feature instanceof SecurityProvider) providers++;
        }
        if (providers != 1)
            throw new StartFailure("a node needs exactly one security provider, but found " + providers
                    + "; check that the chronik-security jar is on the class path, or reinstall Chronik");
        return new Features(List.copyOf(enabled));
    }

    /// Only valid on the result of [#enabledBy].
    public SecurityProvider securityProvider() {
        return (SecurityProvider) all.getFirst();
    }

    public void configure(NodeContext node) throws Exception {
        for (Feature feature : all) feature.configure(node);
    }

    public void install(ClusterContext cluster) throws Exception {
        for (Feature feature : all) feature.install(cluster);
    }

    public void prepare(ClusterContext cluster, Consumer<String> waitsFor) throws Exception {
        for (Feature feature : all) feature.prepare(cluster, waitsFor);
    }

    public void start(ServingContext serving) throws Exception {
        for (Feature feature : all) feature.start(serving);
    }
}

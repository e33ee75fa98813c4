package io.chronik.server.feature;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.host.startup.StartFailure;
import io.chronik.net.transport.BindFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The features of one node, in the order in which they are called: the [SecurityProvider], then the others by name.
public final class Features {
    private final List<Feature> all;

    /// The guards of the optional features, by name. [#enabledBy] makes them anew for each start.
    private final Map<String, FeatureGuard> guards;

    private interface Phase {
        void run(Feature feature, FeatureGuard guard) throws Exception;
    }

    private Features(List<Feature> all, Map<String, FeatureGuard> guards) {
        this.all = all;
        this.guards = guards;
    }

    /// New instances of all features on the class path.
    public static Features discover() {
        return of(FeatureDiscovery.on(Feature.class.getClassLoader()));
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
        return new Features(List.copyOf(ordered), Map.of());
    }

    public void checkSettings(NodeSettings settings, List<String> problems) {
        for (Feature feature : all) {
            try {
                feature.checkSettings(settings, problems);
            } catch (Throwable failure) {
                // The start repeats the check, and disables the feature.
                if (stopsStart(feature, failure)) throw failure;
            }
        }
    }

    /// The features that run with these settings.
    ///
    /// @throws StartFailure unless exactly one of them is a [SecurityProvider]
    public Features enabledBy(NodeSettings settings) {
        List<Feature> enabled = new ArrayList<>();
        Map<String, FeatureGuard> fresh = new TreeMap<>();
        int providers = 0;
        for (Feature feature : all) {
            FeatureGuard guard = isOptional(feature) ? new FeatureGuard(feature.name()) : FeatureGuard.REQUIRED;
            try {
                if (!feature.isEnabled(settings)) continue;
                if (guard.isOptional()) feature.checkSettings(settings, new ArrayList<>());
            } catch (Throwable failure) {
                if (stopsStart(feature, failure)) throw failure;
                guard.disable(failure);
            }
            if (guard.isOptional()) fresh.put(feature.name(), guard);
            enabled.add(feature);
            if (feature instanceof SecurityProvider) providers++;
        }
        if (providers != 1)
            throw new StartFailure("a node needs exactly one security provider, but found " + providers
                    + "; check that the chronik-security jar is on the class path, or reinstall Chronik");
        return new Features(List.copyOf(enabled), fresh);
    }

    /// It is only valid on the result of [#enabledBy].
    public SecurityProvider securityProvider() {
        return (SecurityProvider) all.getFirst();
    }

    /// A feature that has failed is still configured and installed, so that its requests get the cause.
    public void configure(NodeContext node) throws Exception {
        run((feature, guard) -> feature.configure(node.guardedBy(guard)));
        node.health().add(this::findings);
        node.metrics().register(this::collect);
    }

    public void install(ClusterContext cluster) throws Exception {
        run((feature, guard) -> feature.install(cluster.guardedBy(guard)));
    }

    public void prepare(ClusterContext cluster, Consumer<String> waitsFor) throws Exception {
        run((feature, guard) -> {
            if (!guard.isDisabled()) feature.prepare(cluster.guardedBy(guard), waitsFor);
        });
    }

    public void start(ServingContext serving) throws Exception {
        run((feature, guard) -> {
            if (!guard.isDisabled())
                feature.start(new ServingContext(serving.cluster().guardedBy(guard), serving.obstacle()));
        });
    }

    private void run(Phase phase) throws Exception {
        for (Feature feature : all) {
            FeatureGuard guard = guards.getOrDefault(feature.name(), FeatureGuard.REQUIRED);
            try {
                phase.run(feature, guard);
            } catch (Throwable failure) {
                if (stopsStart(feature, failure)) throw failure;
                guard.disable(failure);
            }
        }
    }

    private static boolean stopsStart(Feature feature, Throwable failure) {
        return !isOptional(feature)
                || failure instanceof ConfigProblem
                || failure instanceof BindFailure
                || failure instanceof StartFailure;
    }

    private static boolean isOptional(Feature feature) {
        return feature.isOptional() && !(feature instanceof SecurityProvider);
    }

    private List<String> findings() {
        return guards.values().stream()
                .flatMap(guard -> guard.finding().stream())
                .toList();
    }

    private void collect(MetricFamilies families) {
        var failed = families.localGauge(
                "chronik_feature_failed",
                "1 if an optional feature is disabled after a failure, or cannot start its process. Health has the cause.",
                "feature");
        guards.forEach((name, guard) -> failed.add(guard.finding().isPresent() ? 1 : 0, name));
    }
}

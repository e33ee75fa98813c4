package io.chronik.api;

import io.chronik.host.isolation.FeatureGuard;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// The defaults of node settings that depend on the machine or on other settings. DescribeConfigs reports them instead
/// of the catalog's placeholders. Thread-safe.
public final class ComputedDefaults {
    private record Source(Supplier<?> value, FeatureGuard guard) {}

    private final Map<String, Source> sources;
    private final FeatureGuard guard;

    public ComputedDefaults() {
        this(new ConcurrentHashMap<>(), FeatureGuard.REQUIRED);
    }

    private ComputedDefaults(Map<String, Source> sources, FeatureGuard guard) {
        this.sources = sources;
        this.guard = guard;
    }

    public ComputedDefaults guardedBy(FeatureGuard feature) {
        return new ComputedDefaults(sources, feature);
    }

    /// `value` is what applies while `setting` is not set. It is called on a worker thread whenever a client describes
    /// this node's configuration, so it must be quick.
    public void add(String setting, Supplier<?> value) {
        sources.put(setting, new Source(value, guard));
    }

    public Map<String, String> values() {
        Map<String, String> values = new HashMap<>();
        sources.forEach((setting, source) -> {
            if (!source.guard.isDisabled())
                source.guard.run(() -> values.put(setting, String.valueOf(source.value.get())));
        });
        return values;
    }
}

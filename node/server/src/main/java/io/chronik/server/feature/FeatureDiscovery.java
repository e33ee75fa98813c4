package io.chronik.server.feature;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.api.Service;
import io.chronik.host.isolation.Causes;
import io.chronik.host.startup.StartFailure;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Finds the features on a class path. `ServiceLoader` cannot tell which provider has failed to load, and a feature
/// whose jar is missing or corrupt cannot say that it is optional. So the distribution lists its optional features.
final class FeatureDiscovery {
    private static final String FEATURES = "META-INF/services/io.chronik.server.feature.Feature";
    private static final String SERVICES = "META-INF/services/io.chronik.api.Service";

    /// Each line has a feature's class, its name, and any number of extension tags and HTTP paths. The CLI
    /// reads the rest.
    private static final String OPTIONAL = "META-INF/chronik/optional-features";

    /// Stands in for a feature, so that its guard rejects the requests for `tagsAndPaths`.
    private record Unloadable(String name, List<String> tagsAndPaths, Throwable cause) implements Feature {
        @Override
        public boolean isOptional() {
            return true;
        }

        @Override
        public void configure(NodeContext node) {
            node.guard().disable(cause);
            List<String> paths =
                    tagsAndPaths.stream().filter(each -> each.startsWith("/")).toList();
            node.router().addLazily(paths, () -> {
                throw new IllegalStateException(cause);
            });
        }

        @Override
        public void install(ClusterContext cluster) {
            for (String each : tagsAndPaths) {
                if (Character.isDigit(each.charAt(0)))
                    cluster.apis().addExtension(Integer.parseInt(each), request -> request.fail(cause));
            }
        }
    }

    private FeatureDiscovery() {}

    /// @throws StartFailure if a feature that is not listed as optional cannot be loaded
    static List<Feature> on(ClassLoader loader) {
        Map<String, List<String>> optional = new HashMap<>();
        for (String line : lines(loader, OPTIONAL)) {
            List<String> columns = List.of(line.split(" ", -1));
            optional.put(columns.getFirst(), columns);
        }
        Set<String> classes = new TreeSet<>(lines(loader, FEATURES));
        classes.addAll(lines(loader, SERVICES));
        classes.addAll(optional.keySet());
        List<Feature> found = new ArrayList<>();
        for (String type : classes) {
            try {
                Object loaded = loader.loadClass(type).getConstructor().newInstance();
                found.add(loaded instanceof Service service ? new ServiceFeature(service) : (Feature) loaded);
            } catch (ReflectiveOperationException | RuntimeException | LinkageError failure) {
                List<String> columns = optional.get(type);
                if (columns == null)
                    throw new StartFailure(
                            "cannot load " + type + ": " + Causes.describe(failure) + "; reinstall Chronik", failure);
                found.add(new Unloadable(columns.get(1), columns.subList(2, columns.size()), failure));
            }
        }
        return found;
    }

    private static List<String> lines(ClassLoader loader, String resource) {
        List<String> lines = new ArrayList<>();
        try {
            for (URL url : Collections.list(loader.getResources(resource))) {
                URLConnection connection = url.openConnection();
                connection.setUseCaches(false); // The cache would keep the jar open.
                try (InputStream in = connection.getInputStream()) {
                    for (String line : new String(in.readAllBytes(), UTF_8).split("\n", -1)) {
                        String text = line.split("#", 2)[0].strip();
                        if (!text.isEmpty()) lines.add(text);
                    }
                }
            }
        } catch (IOException failure) {
            throw new StartFailure("cannot read " + resource + ": " + failure + "; reinstall Chronik", failure);
        }
        return lines;
    }
}

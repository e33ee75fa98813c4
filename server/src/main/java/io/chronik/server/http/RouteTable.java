package io.chronik.server.http;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The pages by their paths. A proxy may have put a prefix before a path, so the end of it counts.
final class RouteTable {
    private final Map<String, Route> byPath;

    RouteTable(Map<String, Route> byPath) {
        this.byPath = new TreeMap<>(byPath);
    }

    Collection<String> paths() {
        return byPath.keySet();
    }

    @Nullable
    Route find(String path) {
        String asked = path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        for (int slash = asked.indexOf('/'); slash >= 0; slash = asked.indexOf('/', slash + 1)) {
            Route route = byPath.get(asked.substring(slash));
            if (route != null) return route;
        }
        return null;
    }
}

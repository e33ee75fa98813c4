package io.chronik.http;

import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.RequestKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The registered routes. No request can match two of them with the same method, so the order in which features
/// register does not matter. Thread-safe.
final class RouteTable {
    record Match(Route route, Map<String, String> pathValues) {}

    /// Routes that are built on first use. The group reserves its path prefixes when it is added, which is how
    /// conflicts between features are found at startup without loading their classes.
    private static final class LazyGroup {
        private final List<PathPattern> prefixes;
        private final Supplier<List<Route>> factory;
        private @Nullable List<Route> routes;

        LazyGroup(List<PathPattern> prefixes, Supplier<List<Route>> factory) {
            this.prefixes = prefixes;
            this.factory = factory;
        }

        boolean reserves(String path) {
            return prefixes.stream().anyMatch(prefix -> (path + "/").startsWith(prefix + "/"));
        }

        synchronized List<Route> routes() {
            if (routes == null) {
                List<Route> built = new ArrayList<>();
                for (Route route : factory.get()) {
                    if (!reserves(route.path().toString()))
                        throw new IllegalStateException("route " + route + " is outside its prefixes " + prefixes);
                    addUnique(built, route);
                }
                routes = built;
            }
            return routes;
        }
    }

    private final List<Route> routes = new CopyOnWriteArrayList<>();
    private final List<LazyGroup> groups = new CopyOnWriteArrayList<>();

    synchronized void add(Route route) {
        for (LazyGroup group : groups) group.prefixes.forEach(prefix -> requireOutside(route.path(), prefix));
        addUnique(routes, route);
    }

    synchronized void addLazily(List<String> pathPrefixes, Supplier<List<Route>> factory) {
        List<PathPattern> prefixes = pathPrefixes.stream().map(PathPattern::new).toList();
        for (PathPattern prefix : prefixes) {
            for (Route route : routes) requireOutside(route.path(), prefix);
            for (LazyGroup group : groups) {
                for (PathPattern reserved : group.prefixes) {
                    requireOutside(prefix, reserved);
                    requireOutside(reserved, prefix);
                }
            }
        }
        groups.add(new LazyGroup(prefixes, factory));
    }

    private static void addUnique(List<Route> known, Route route) {
        for (Route other : known)
            if (other.method().equals(route.method()) && other.path().overlaps(route.path()))
                throw new IllegalStateException("route " + route + " conflicts with route " + other);
        known.add(route);
    }

    private static void requireOutside(PathPattern path, PathPattern prefix) {
        if (path.mayStartWith(prefix))
            throw new IllegalStateException("path " + path + " conflicts with the routes below " + prefix);
    }

    /// Builds all lazy groups.
    List<Route> all() {
        return Stream.concat(routes.stream(), groups.stream().flatMap(group -> group.routes().stream()))
                .toList();
    }

    /// The paths of probes and metrics, which `/` and status 404 list.
    List<String> probePaths() {
        return routes.stream()
                .filter(Route::allowsAnyPrefix)
                .map(route -> route.path().toString())
                .sorted()
                .toList();
    }

    /// Builds no lazy group. A path of another route, such as that of a subject named `metrics`, is not a probe's.
    RequestKind kindOf(String path) {
        for (Route route : routes) {
            if (!route.allowsAnyPrefix()) continue;
            String own = route.path().toString();
            if ((path.endsWith(own) || path.endsWith(own + "/")) && !belongsToApi(path))
                return route.access() == AccessLevel.PUBLIC ? RequestKind.PROBE : RequestKind.MONITORING;
        }
        return RequestKind.OTHER;
    }

    private boolean belongsToApi(String path) {
        return groups.stream().anyMatch(group -> group.reserves(path))
                || routes.stream()
                        .anyMatch(route -> !route.allowsAnyPrefix()
                                && route.path().match(path).isPresent());
    }

    /// The routes for the request's path, whatever their method.
    List<Match> find(Request request) {
        String path = request.path();
        List<Route> candidates = routes;
        for (LazyGroup group : groups) if (group.reserves(path)) candidates = group.routes();
        List<Match> matches = match(candidates, path, request);
        return matches.isEmpty() ? findBelowAnyPrefix(request) : matches;
    }

    private List<Match> findBelowAnyPrefix(Request request) {
        List<Route> candidates = routes.stream().filter(Route::allowsAnyPrefix).toList();
        String path = request.path().replaceFirst("/$", "");
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            List<Match> matches = match(candidates, path.substring(slash), request);
            if (!matches.isEmpty()) return matches;
        }
        return List.of();
    }

    static List<Match> match(List<Route> candidates, String path, Request request) {
        List<Match> matches = new ArrayList<>();
        for (Route route : candidates)
            route.path()
                    .match(path)
                    .filter(_ -> route.appliesTo(request))
                    .ifPresent(values -> matches.add(new Match(route, values)));
        return matches;
    }
}

package io.chronik.console;

import io.chronik.server.config.NodeConfig;
import io.chronik.server.feature.ServingContext;
import io.chronik.server.http.HttpServer;
import io.chronik.server.http.HttpServer.Content;
import io.chronik.server.http.Request;
import io.chronik.server.http.Site;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The console of a node, from the moment its HTTP port is open. It costs nothing until somebody comes.
public final class Console {
    static final String SETTING = "chronik.console";

    private static final String ASSETS = "/console/";

    private final int nodeId;
    private @Nullable ServingContext node;
    private @Nullable ConsoleApi api;

    private Console(int nodeId) {
        this.nodeId = nodeId;
    }

    /// Empty where it is turned off.
    public static Optional<Console> of(NodeConfig config) {
        return config.settings()
                .text(SETTING)
                .filter(mode -> !mode.equals("off"))
                .map(_ -> new Console(config.nodeId()));
    }

    /// Until [#onStarted], the routes only report the `obstacle` that the node is waiting for.
    public Site site(Supplier<Optional<String>> obstacle) {
        return (request, isSafeHost) -> request.path().startsWith("/v1/")
                ? route(request, isSafeHost, obstacle)
                : asset(request)
                        .map(file -> request.isRead() ? file : Content.allowing(request, HttpServer.READ_METHODS));
    }

    public synchronized void onStarted(ServingContext started) {
        node = started;
    }

    private Optional<Content> route(Request request, boolean isSafeHost, Supplier<Optional<String>> obstacle) {
        ConsoleApi routes = api();
        if (routes != null) return routes.answer(request, isSafeHost);
        if (request.path().startsWith("/v1/metadata/")) return Optional.empty(); // The node's own.
        NotReady notReady = new NotReady(nodeId, obstacle.get().orElse("starting"));
        boolean isOverview = request.isRead() && request.path().equals("/v1/overview");
        return Optional.of(isOverview ? notReady.overview() : notReady.rejection());
    }

    private static Optional<Content> asset(Request request) {
        String path = request.path();
        if (path.equals("/")
                && request.header("Accept").toLowerCase(Locale.ROOT).contains("text/html"))
            return Optional.of(Assets.index());
        return path.startsWith(ASSETS) ? Assets.find(path.substring(ASSETS.length())) : Optional.empty();
    }

    private synchronized @Nullable ConsoleApi api() {
        if (api == null && node != null) api = new ConsoleApi(node);
        return api;
    }
}

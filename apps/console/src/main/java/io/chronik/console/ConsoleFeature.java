package io.chronik.console;

import io.chronik.host.config.NodeSettings;
import io.chronik.http.AccessLevel;
import io.chronik.http.Route;
import io.chronik.http.Route.BodyType;
import io.chronik.http.Router;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import io.chronik.server.feature.Feature;
import io.chronik.server.feature.NodeContext;
import io.chronik.server.feature.ServingContext;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Adds the console to a node. This is the only class of the console that is loaded before somebody opens it.
public final class ConsoleFeature implements Feature {
    private static final String SETTING = "chronik.console";
    private static final List<String> API_PATHS = List.of(
            "/v1/overview",
            "/v1/nodes",
            "/v1/disks",
            "/v1/quotas",
            "/v1/balancing",
            "/v1/scrub",
            "/v1/losses",
            "/v1/topics",
            "/v1/trash",
            "/v1/storage",
            "/v1/groups",
            "/v1/share-groups",
            "/v1/clients",
            "/v1/redrive",
            "/v1/transactions",
            "/v1/links",
            "/v1/security",
            "/v1/subjects",
            "/v1/schemas",
            "/v1/registry");

    private volatile @Nullable ServingContext node;

    @Override
    public String name() {
        return "console";
    }

    @Override
    public boolean isOptional() {
        return true;
    }

    @Override
    public boolean isEnabled(NodeSettings settings) {
        return !settings.text(SETTING).orElse("off").equals("off");
    }

    @Override
    public void configure(NodeContext context) {
        Router router = context.router();
        router.add(
                List.of(Route.get("/", AccessLevel.PUBLIC, "Returns the console's page to a client that accepts HTML.")
                        .onlyIf(ConsoleFeature::acceptsHtml)
                        .raw(List.of(BodyType.of("text/html")), _ -> Assets.index())));
        // Lambdas, because a method reference would load its class now.
        router.addLazily(List.of("/console"), () -> Assets.routes());
        router.addLazily(API_PATHS, () -> ConsoleApi.routes(router, this::started));
    }

    @Override
    public void start(ServingContext started) {
        node = started;
    }

    private static boolean acceptsHtml(Request request) {
        return request.header("Accept").toLowerCase(Locale.ROOT).contains("text/html");
    }

    private ServingContext started() {
        ServingContext started = node;
        if (started == null) throw new HttpError(503, "this node is still starting");
        return started;
    }
}

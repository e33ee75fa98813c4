package io.chronik.server;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDigest;
import io.chronik.server.http.HttpServer.Content;
import io.chronik.server.http.HttpServer.Health;
import io.chronik.server.http.HttpServer.Page;
import io.chronik.server.http.Route;
import io.chronik.server.metrics.NodeMetrics;
import io.chronik.server.startup.Readiness;
import io.chronik.server.wiring.NodeMetricsSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// What a node shows over HTTP, from its first moment to its last. Live: the process has not failed. Ready: clients are
/// served.
record NodePages(NodeMetricsSource state, NodeMetrics metrics, Readiness readiness, BooleanSupplier failed) {
    private static final int UNAVAILABLE = 503;

    /// Probes and scrapers come by any name where other machines reach the port (`reachable`). Metrics name topics and
    /// groups: on a port that only this machine reaches, no web page in a browser here may read them.
    Map<String, Route> routes(boolean reachable) {
        Page scrape = () -> Content.large(metrics.contentType(), metrics.scrape()::writeTo);
        return Map.of(
                "/livez", Route.open(Page.check(this::live)),
                "/readyz", Route.open(Page.check(this::ready)),
                "/metrics", (reachable ? Route.open(scrape) : Route.guarded(scrape)).forWhoMay(),
                "/v1/metadata/digest", Route.guarded(this::digest).forWhoMay());
    }

    private Health live() {
        return failed.getAsBoolean() ? new Health(false, "failed") : new Health(true, "ok");
    }

    private Health ready() {
        if (failed.getAsBoolean()) return new Health(false, "failed");
        return readiness.obstacle().map(why -> new Health(false, why)).orElse(new Health(true, "ok"));
    }

    private Content digest() {
        Optional<ClusterImage> image = state.image();
        if (image.isEmpty()) return Content.text(UNAVAILABLE, "this node has no metadata now\n");
        return Content.json("{\"appliedIndex\":" + image.get().appliedIndex() + ",\"digest\":\""
                + ImageDigest.of(image.get()) + "\"}\n");
    }
}

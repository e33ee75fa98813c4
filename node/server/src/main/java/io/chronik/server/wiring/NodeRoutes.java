package io.chronik.server.wiring;

import io.chronik.http.AccessLevel;
import io.chronik.http.ErrorFormat;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.http.Route.BodyType;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Response;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.codec.ImageDigest;
import io.chronik.quorum.startup.IsrReadiness;
import io.chronik.quorum.startup.Readiness;
import io.chronik.server.metrics.NodeMetrics;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The HTTP routes that every node serves from the start of the process to its end: probes, metrics and the metadata
/// digest.
record NodeRoutes(
        NodeMetricsSource state, NodeMetrics metrics, Readiness readiness, IsrReadiness isr, BooleanSupplier failed) {
    private static final List<BodyType> TEXT = List.of(BodyType.of("text/plain"));
    private static final Parameter IN_SYNC = Parameter.flag(
            "inSync", "Also wait until the node has rejoined the ISRs of its partitions, as a rolling restart must.");

    private record MetadataDigest(long appliedIndex, String digest) {}

    /// If other machines can reach the port, scrapers may use any host name. Otherwise the `Host` check keeps web
    /// pages in a local browser from reading the topic and group names in the metrics
    /// (`docs/design/features.md`).
    List<Route> routes(boolean isReachableFromOtherMachines) {
        Route.Builder scrape =
                get("/metrics", AccessLevel.MONITORING, "Returns all metrics in Prometheus text format.");
        if (isReachableFromOtherMachines) scrape.allowAnyHost();
        return List.of(
                get("/livez", AccessLevel.PUBLIC, "Liveness probe. Status 503 means that the node has failed.")
                        .raw(TEXT, _ -> probe(failure())),
                get("/readyz", AccessLevel.PUBLIC, "Readiness probe. Status 503 tells why the node serves no clients.")
                        .with(IN_SYNC)
                        .raw(
                                TEXT,
                                call -> probe(failure().or(IN_SYNC.isSet(call) ? isr::obstacle : readiness::obstacle))),
                scrape.raw(TEXT, _ -> Response.compressible(metrics.contentType(), metrics.scrape()::writeTo)),
                get(
                                "/v1/metadata/digest",
                                AccessLevel.MONITORING,
                                "Returns a hash of the metadata. Nodes with the same applied index have the same hash.")
                        .json(MetadataDigest.class, _ -> digest()));
    }

    private static Route.Builder get(String path, AccessLevel access, String description) {
        return Route.get(path, access, description).allowAnyPrefix().errors(ErrorFormat.TEXT);
    }

    private Optional<String> failure() {
        return failed.getAsBoolean() ? Optional.of("failed") : Optional.empty();
    }

    private static Response probe(Optional<String> problem) {
        return Response.text(problem.isEmpty() ? 200 : 503, problem.orElse("ok") + "\n");
    }

    private MetadataDigest digest() {
        ClusterImage image = state.image().orElseThrow(() -> new HttpError(503, "this node has no metadata yet"));
        return new MetadataDigest(image.appliedIndex(), ImageDigest.of(image));
    }
}

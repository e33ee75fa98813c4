package io.chronik.console;

import io.chronik.admin.Failure;
import io.chronik.admin.Json;
import io.chronik.server.Inside;
import io.chronik.server.deputy.Deputy;
import io.chronik.server.http.AdminHttp.Content;
import io.chronik.server.http.Request;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The routes under `/v1`, and what stands before all of them.
final class Api {
    private static final Logger LOG = LoggerFactory.getLogger(Api.class);

    private final Inside node;
    private final Entry entry;
    private final ClientPool clients = new ClientPool();
    private final Spools spools = Spools.forHeap(Runtime.getRuntime().maxMemory());
    private final List<Route> routes;

    Api(Inside node) {
        this.node = node;
        this.entry = new Entry(node);
        Scans scans =
                new Scans(Runtime.getRuntime().maxMemory(), Pace.ofThisMachine(node.producedBytes()), System::nanoTime);
        this.routes = Stream.of(
                        entry.routes(),
                        new ClusterRoutes(node).routes(),
                        TopicRoutes.routes(),
                        new RecordRoutes(scans, spools).routes(),
                        GroupRoutes.routes(),
                        TransactionRoutes.routes(),
                        SecurityRoutes.routes())
                .flatMap(List::stream)
                .toList();
    }

    /// Empty for a path that is none of theirs.
    Optional<Content> answer(Request request, boolean isSafeHost) {
        List<String> path = Route.split(request.target().getRawPath());
        List<Route> found =
                routes.stream().filter(route -> route.match(path).isPresent()).toList();
        if (found.isEmpty()) return Optional.empty();
        try {
            OtherSites.refuse(request, isSafeHost);
            Route route = byMethod(found, request.method());
            return Optional.of(run(route, request, route.match(path).orElseThrow()));
        } catch (Failure failure) {
            return Optional.of(refused(Refusal.of(failure)));
        } catch (Refusal refusal) {
            return Optional.of(refused(refusal));
        } catch (RuntimeException e) {
            LOG.atError()
                    .addKeyValue("path", request.target().getRawPath())
                    .setCause(e)
                    .log("HTTP page failed");
            return Optional.of(refused(new Refusal(500, "internal error; see the node's log")));
        }
    }

    private static Route byMethod(List<Route> routes, String method) {
        return routes.stream()
                .filter(route -> route.method().equals(method.equals("HEAD") ? "GET" : method))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        405,
                        "this path takes " + routes.stream().map(Route::method).collect(Collectors.joining(", "))));
    }

    private Content run(Route route, Request request, Map<String, String> inPath) {
        if (route.kind() == Route.Kind.CHANGES && entry.isReadOnly())
            throw new Refusal(403, "this console is read-only (chronik.console)");
        Optional<Deputy> visitor =
                route.kind() == Route.Kind.OPEN ? Optional.empty() : Optional.of(entry.admit(request));
        Call call = new Call(
                request,
                Call.given(request, inPath),
                () -> clients.of(node.way().clientProperties(visitor.orElseThrow())));
        Object result = route.work().apply(call);
        return result instanceof Content content ? content : json(200, result);
    }

    private Content refused(Refusal refusal) {
        return json(refusal.status(), Map.of("error", String.valueOf(refusal.getMessage())));
    }

    /// Not compressed: its length would tell who writes some records what stands in others.
    private Content json(int status, Object value) {
        return new Content(
                status,
                "application/json",
                false,
                status == 401 ? Map.of("Www-authenticate", "Bearer") : Map.of(),
                spools.store(out -> {
                    Json.send(value, out);
                    out.write('\n');
                }));
    }
}

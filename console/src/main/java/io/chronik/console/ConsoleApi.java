package io.chronik.console;

import io.chronik.admin.Failure;
import io.chronik.admin.Json;
import io.chronik.server.feature.ServingContext;
import io.chronik.server.http.HttpServer.Content;
import io.chronik.server.http.Request;
import io.chronik.server.impersonation.Impersonation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The routes under `/v1`, and what stands before all of them.
final class ConsoleApi {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleApi.class);
    private static final int READY_CHECKS = 10;
    private static final Duration READY_CHECK_INTERVAL = Duration.ofMillis(100);

    private final ServingContext node;
    private final Authenticator entry;
    private final ClientPool clients = new ClientPool();
    private final ResponseBuffers spools =
            ResponseBuffers.forHeap(Runtime.getRuntime().maxMemory());
    private final List<Route> routes;

    ConsoleApi(ServingContext node) {
        this.node = node;
        this.entry = new Authenticator(node);
        ScanScheduler scans = new ScanScheduler(
                Runtime.getRuntime().maxMemory(), ScanThrottle.ofThisMachine(node.producedBytes()), System::nanoTime);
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
        List<String> path = Route.split(request.path());
        List<Route> found =
                routes.stream().filter(route -> route.match(path).isPresent()).toList();
        if (found.isEmpty()) return Optional.empty();
        try {
            CrossSiteCheck.refuse(request, isSafeHost);
            return Optional.of(found.stream()
                    .filter(route -> route.method().equals(request.isRead() ? "GET" : request.method()))
                    .findFirst()
                    .map(route -> run(route, request, route.match(path).orElseThrow()))
                    .orElseGet(() -> Content.allowing(request, allowed(found))));
        } catch (Failure failure) {
            return Optional.of(refused(request, Refusal.of(failure)));
        } catch (Refusal refusal) {
            return Optional.of(refused(request, refusal));
        } catch (RuntimeException e) {
            LOG.atError().addKeyValue("path", request.path()).setCause(e).log("HTTP page failed");
            return Optional.of(refused(request, new Refusal(500, "internal error; see the node's log")));
        }
    }

    private static String allowed(List<Route> routes) {
        return routes.stream()
                .map(route -> route.method().equals("GET") ? "GET, HEAD" : route.method())
                .collect(Collectors.joining(", ", "", ", OPTIONS"));
    }

    private Content run(Route route, Request request, Map<String, String> inPath) {
        CrossSiteCheck.requireJson(request);
        if (route.kind() == Route.Kind.CHANGES && entry.isReadOnly())
            throw new Refusal(403, "this console is read-only (chronik.console)");
        Optional<Impersonation> visitor =
                route.kind() == Route.Kind.OPEN ? Optional.empty() : Optional.of(entry.admit(request));
        if (!request.isRead() && (request.failsIfMatch() || request.failsIfNoneMatch()))
            throw new Refusal(412, "nothing was done: these routes have no entity tags for If-Match or If-None-Match");
        if (route.kind() == Route.Kind.READS || route.kind() == Route.Kind.CHANGES) awaitReady();
        Call call = new Call(
                request,
                Call.given(request, inPath),
                () -> clients.of(node.way().clientProperties(visitor.orElseThrow())));
        Object result = route.work().apply(call);
        return result instanceof Content content ? content : json(result);
    }

    /// Waits out a controller failover, but not a lost quorum: Kafka's clients would wait for their timeout.
    private void awaitReady() {
        for (int left = READY_CHECKS; node.obstacle().get().isPresent(); left--) {
            if (left == 0) throw new Refusal(503, "this node is not ready");
            Pause.of(READY_CHECK_INTERVAL);
        }
    }

    private Content refused(Request request, Refusal refusal) {
        String reason = String.valueOf(refusal.getMessage());
        Optional<String> obstacle = node.obstacle().get();
        if (refusal.status() == 503 && obstacle.isPresent())
            return new NotReady(node.config().nodeId(), obstacle.get()).rejection();
        if (refusal.status() == 401) return Authenticator.challenge(request, reason);
        Content error = Content.error(request.path(), refusal.status(), reason);
        return refusal.status() == 415 ? error.with("Accept", "application/json") : error;
    }

    /// Not compressed: its length would tell who writes some records what stands in others.
    private Content json(Object value) {
        return new Content(200, "application/json", false, Map.of(), spools.store(out -> {
            Json.send(value, out);
            out.write('\n');
        }));
    }
}

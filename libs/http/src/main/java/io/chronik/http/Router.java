package io.chronik.http;

import io.chronik.base.Lazy;
import io.chronik.host.config.HttpConfig;
import io.chronik.host.isolation.FeatureFailure;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.http.RouteTable.Match;
import io.chronik.http.auth.AnonymousAccess;
import io.chronik.http.auth.Authenticator;
import io.chronik.http.auth.CrossSiteCheck;
import io.chronik.http.auth.MonitoringAccess;
import io.chronik.http.auth.MonitoringAuthorizer;
import io.chronik.http.auth.UserDirectory;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Pause;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.RequestKind;
import io.chronik.http.protocol.Response;
import io.chronik.protocol.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Dispatches the HTTP requests of a node to the routes of all features. Thread-safe.
///
/// A request passes these steps, and the first one that fails decides the status:
///
///     1 path                                        404
///     2 API routes: node started, same origin       503, 403
///     3 method                                      405
///     4 access level (AccessGate)                   401, 403, 415
///     5 feature enabled; API: preconditions, ready  412, 503
///     6 API routes: parameters                      400
///     7 handler                                     its HttpError, the status of its Kafka error, or 500
public final class Router implements HttpApi {
    private static final Logger LOG = LoggerFactory.getLogger(Router.class);
    private static final int READY_CHECKS = 10;
    private static final Duration READY_CHECK_INTERVAL = Duration.ofMillis(100);

    private final int nodeId;
    private final Supplier<Optional<String>> notReadyReason;
    private final RouteTable table;
    private final AccessGate gate;
    private final ResponseBuffers buffers;
    private final AtomicReference<@Nullable Mount> mount;
    private final AtomicReference<@Nullable Lazy<Fallback>> fallback;
    private final Map<String, Function<Request, Response>> rejections;
    private final FeatureGuard guard;

    /// `notReadyReason` tells why the node serves no Kafka clients at the moment.
    public Router(int nodeId, Supplier<Optional<String>> notReadyReason) {
        this.nodeId = nodeId;
        this.notReadyReason = notReadyReason;
        table = new RouteTable();
        gate = new AccessGate();
        buffers = ResponseBuffers.forHeap(Runtime.getRuntime().maxMemory());
        mount = new AtomicReference<>();
        fallback = new AtomicReference<>();
        rejections = new ConcurrentHashMap<>();
        guard = FeatureGuard.REQUIRED;
    }

    private Router(Router shared, FeatureGuard guard) {
        this.guard = guard;
        nodeId = shared.nodeId;
        notReadyReason = shared.notReadyReason;
        table = shared.table;
        gate = shared.gate;
        buffers = shared.buffers;
        mount = shared.mount;
        fallback = shared.fallback;
        rejections = shared.rejections;
    }

    /// The same router for an optional feature. The routes that it adds respond with status 503 once it is disabled.
    public Router guardedBy(FeatureGuard feature) {
        return new Router(this, feature);
    }

    /// @throws IllegalStateException if a request could match one of these routes and another one
    public void add(List<Route> routes) {
        guarded(routes).forEach(table::add);
    }

    private List<Route> guarded(List<Route> routes) {
        return routes.stream().map(route -> new Route(route, guard)).toList();
    }

    /// Reserves everything at and below `pathPrefixes` for routes that the first such request builds. A feature that
    /// nobody uses then loads no classes.
    ///
    /// @throws IllegalStateException if another route or prefix overlaps one of these prefixes
    public void addLazily(List<String> pathPrefixes, Supplier<List<Route>> routes) {
        table.addLazily(pathPrefixes, () -> guarded(guard.build(routes)));
    }

    /// @throws IllegalStateException if a route overlaps the mount's prefixes, or an API is mounted already
    public void mount(Mount api) {
        if (mount.get() != null) throw new IllegalStateException("only one API can be mounted");
        table.addLazily(api.pathPrefixes(), List::of);
        mount.set(api);
    }

    /// Offers `api` the requests that neither a route nor the mounted API takes. The first such request builds it.
    ///
    /// @throws IllegalStateException if there is a fallback already
    public void fallBackTo(Supplier<Fallback> api) {
        if (fallback.get() != null) throw new IllegalStateException("there can be only one fallback");
        fallback.set(new Lazy<>(() -> {
            try {
                Fallback built = guard.build(api);
                return new Fallback(guarded(built.routes()), built.rejection());
            } catch (FeatureFailure _) {
                // Nothing tells its paths from unknown ones.
                return new Fallback(List.of(), _ -> Optional.empty());
            }
        }));
    }

    /// Replaces status 404 and 405 at and below `pathPrefix`, for another product's API. `rejection` is called without
    /// authentication.
    public void rejectBelow(String pathPrefix, Function<Request, Response> rejection) {
        rejections.put(pathPrefix + "/", rejection);
    }

    public Optional<Mount> mounted() {
        return Optional.ofNullable(mount.get());
    }

    /// All routes, including those that were not built yet.
    public List<Route> routes() {
        Lazy<Fallback> last = fallback.get();
        return last == null
                ? table.all()
                : Stream.concat(table.all().stream(), last.get().routes().stream())
                        .toList();
    }

    /// Must be called before a [AccessLevel#MONITORING] route can reveal anything about the cluster.
    public void authorizeMonitoringWith(UserDirectory users, MonitoringAuthorizer authorizer) {
        gate.authorizeMonitoringWith(new MonitoringAccess(users, authorizer));
    }

    /// While the node starts, [AccessLevel#MONITORING] routes then respond with status 503 until ACLs apply.
    public void expectAuthorization() {
        gate.expectAuthorization();
    }

    /// Makes the API routes available. Until then they respond with status 503.
    public void authenticateWith(UserDirectory users, AnonymousAccess anonymous) {
        gate.authenticateWith(new Authenticator(users, anonymous));
    }

    /// From now on, all [AccessLevel#WRITE] routes respond with status 403 and this reason.
    public void rejectWrites(String reason) {
        gate.rejectWrites(reason);
    }

    /// For the handlers of API routes, which run only after [#authenticateWith].
    public Authenticator authenticator() {
        return gate.authenticator();
    }

    /// For handlers that build large responses themselves.
    public ResponseBuffers buffers() {
        return buffers;
    }

    @Override
    public RequestKind kindOf(String path) {
        return table.kindOf(path);
    }

    @Override
    public Response reject(HttpError error, String path) {
        Mount api = mount.get();
        return api != null && api.owns(path) ? api.onHttpPort().get().reject(error, path) : error.toResponse(path);
    }

    @Override
    public Response respond(Request request, boolean isSafeHost) {
        try {
            return dispatch(request, isSafeHost);
        } catch (RuntimeException | Error failure) {
            return unexpected(failure, request, isSafeHost).toResponse(request.path());
        }
    }

    private Response dispatch(Request request, boolean isSafeHost) {
        Mount api = mount.get();
        List<Match> matches = table.find(request);
        if (api != null
                && (api.owns(request.path())
                        || (matches.isEmpty() && api.isMeantFor().test(request))))
            return api.onHttpPort().get().respond(request, isSafeHost);
        if (!matches.isEmpty()) return respond(request, isSafeHost, matches);
        return request.path().equals("/") ? index(request) : fallBack(request, isSafeHost);
    }

    private Response fallBack(Request request, boolean isSafeHost) {
        Lazy<Fallback> last = fallback.get();
        if (last == null) return notFound(request);
        List<Match> matches = RouteTable.match(last.get().routes(), request.path(), request);
        Optional<Response> rejection =
                matches.stream().anyMatch(each -> each.route().hasMethodOf(request))
                        ? Optional.empty()
                        : last.get().rejection().apply(request);
        return rejection.orElseGet(() -> matches.isEmpty() ? notFound(request) : respond(request, isSafeHost, matches));
    }

    private Response respond(Request request, boolean isSafeHost, List<Match> matches) {
        Match match = matches.stream()
                .filter(each -> each.route().hasMethodOf(request))
                .findFirst()
                .orElse(matches.getFirst());
        Route route = match.route();
        try {
            if (route.access().isApi()) {
                if (!gate.canAuthenticate()) return whileStarting(route, request);
                CrossSiteCheck.requireSameOrigin(request, isSafeHost);
            }
            if (!route.hasMethodOf(request))
                return ownRejection(request).orElseGet(() -> Response.allowing(request, allowedMethods(matches)));
            UserDirectory.User user = gate.admit(route, request, isSafeHost);
            Object result = run(match, request, user.principal());
            if (!(result instanceof Response response)) return json(result);
            Response guarded = GuardedBody.around(response, route.guard());
            return route.access() == AccessLevel.READ ? RevocableBody.around(guarded, user) : guarded;
        } catch (HttpError error) {
            return failed(route, error);
        } catch (Failure failure) {
            return failed(route, KafkaErrorStatus.of(failure));
        } catch (RuntimeException | Error failure) {
            Throwable told = route.guard().isOptional() ? route.guard().onRequestFailed(failure) : failure;
            return failed(route, unexpected(told, request, isSafeHost));
        }
    }

    /// Reveals the cause only for an optional feature, and only to a user of the API.
    private HttpError unexpected(Throwable failure, Request request, boolean isSafeHost) {
        String hidden = "internal error; see the node's log";
        if (failure instanceof FeatureFailure known)
            return new HttpError(
                    known.isDisabled() ? 503 : 500,
                    gate.isUser(request, isSafeHost) ? String.valueOf(known.getMessage()) : hidden);
        LOG.atError().addKeyValue("path", request.path()).setCause(failure).log("HTTP request failed");
        return new HttpError(500, hidden);
    }

    private Response index(Request request) {
        if (!request.isRead()) return Response.allowing(request, "GET, HEAD, OPTIONS");
        Lazy<Fallback> last = fallback.get();
        Optional<Response> own =
                last == null ? Optional.empty() : last.get().rejection().apply(request);
        if (own.isPresent()) return own.get();
        return Response.text(200, "Chronik\n\n" + String.join("\n", table.probePaths()) + "\n");
    }

    private Response notFound(Request request) {
        String reason = "not found; the manual's reference/http-api.md lists the routes, which include "
                + String.join(", ", table.probePaths()) + ". Behind a proxy that passes on a path prefix, set "
                + HttpConfig.PATH_PREFIX;
        return ownRejection(request).orElseGet(() -> new HttpError(404, reason).toResponse(request.path()));
    }

    private Optional<Response> ownRejection(Request request) {
        if (request.method().equals("OPTIONS")) return Optional.empty();
        return rejections.entrySet().stream()
                .filter(each -> (request.path() + "/").startsWith(each.getKey()))
                .findFirst()
                .map(each -> each.getValue().apply(request));
    }

    private static String allowedMethods(List<Match> matches) {
        return matches.stream()
                .map(match -> match.route().method())
                .map(method -> method.equals("GET") ? "GET, HEAD" : method)
                .collect(Collectors.joining(", ", "", ", OPTIONS"));
    }

    /// Needs no authentication, because it reveals no more than `/readyz`.
    private Response whileStarting(Route route, Request request) {
        String reason = notReadyReason.get().orElse("starting");
        return route.resultWhileNotReady(reason)
                .filter(_ -> route.hasMethodOf(request))
                .map(this::json)
                .orElseGet(() -> route.errors().format(notReady(reason)));
    }

    private Object run(Match match, Request request, KafkaPrincipal principal) {
        Route route = match.route();
        route.guard().requireEnabled();
        Call call = new Call(request, principal, route, match.pathValues());
        if (!route.access().isApi()) return route.handle(call);
        if (!request.isRead() && (request.failsIfMatch() || request.failsIfNoneMatch()))
            throw new HttpError(412, "nothing was changed: this API has no entity tags for If-Match or If-None-Match");
        if (route.access().needsUser()) {
            Optional<Object> substitute = notReadyReason.get().flatMap(route::resultWhileNotReady);
            if (substitute.isPresent()) return substitute.get();
            awaitReady();
        }
        var _ = call.parameters(); // Rejects a malformed body or an unknown field before the handler changes anything.
        try {
            return route.handle(call);
        } catch (HttpError error) {
            if (error.status() != 503) throw error;
            return notReadyReason.get().flatMap(route::resultWhileNotReady).orElseThrow(() -> error);
        }
    }

    /// Waits for a controller failover, but not for a lost quorum, in which a Kafka client would run into its timeout.
    private void awaitReady() {
        for (int left = READY_CHECKS; notReadyReason.get().isPresent(); left--) {
            if (left == 0) throw new HttpError(503, "this node is not ready");
            Pause.of(READY_CHECK_INTERVAL);
        }
    }

    /// The response is not compressed: whoever can write some records could otherwise guess others from the length of
    /// the response.
    private Response json(Object value) {
        return new Response(200, Response.JSON, false, Map.of(), buffers.store(Response.jsonBody(value)));
    }

    /// If the node is not ready, that is the cause of any status 503 and the more useful message.
    private Response failed(Route route, HttpError error) {
        Optional<String> reason =
                error.status() == 503 && route.access().isApi() ? notReadyReason.get() : Optional.empty();
        return route.errors().format(reason.map(this::notReady).orElse(error));
    }

    private HttpError notReady(String reason) {
        return new HttpError(503, "node " + nodeId + " is not ready: " + reason).withDetail("notReady", reason);
    }
}

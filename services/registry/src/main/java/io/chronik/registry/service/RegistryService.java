package io.chronik.registry.service;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.registry.api.Access;
import io.chronik.registry.api.RegistryCall;
import io.chronik.registry.api.RegistryRoute;
import io.chronik.registry.api.Routes;
import io.chronik.registry.cluster.PeerMessage.Decided;
import io.chronik.registry.cluster.PeerMessage.Unknown;
import io.chronik.registry.cluster.PeerMessage.WriteResult;
import io.chronik.registry.cluster.RegistryLeaderClient;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.store.RegistryUnavailableException;
import io.chronik.registry.store.RegistryView;
import io.chronik.registry.store.WaitDeadline;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Serves the registry's REST API on any node. Thread-safe.
///
/// | request | is served |
/// |---|---|
/// | a schema by id or GUID | from this node's copy if it is there, because an id never changes its schema |
/// | any other read | from this node's copy, after catching up with a confirmed leader |
/// | a change | by the leader |
public final class RegistryService {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryService.class);
    /// Longer than the deadline of a catch-up, whose own failure tells the cause.
    private static final long CATCH_UP_MS = 20_000;
    /// How long the read of a known id may wait for a leader that it can do without.
    private static final long BRIEF_CATCH_UP_MS = 1_000;

    private final AuthorizedApi api;
    private final RegistryView view;
    private final RegistryLeaderClient leader;
    private final ParserThreads parsers;
    private final RegistryMetrics metrics;
    private final RateLimitedLogger failures = new RateLimitedLogger(LOG, Level.ERROR);

    RegistryService(
            AuthorizedApi api,
            RegistryView view,
            RegistryLeaderClient leader,
            ParserThreads parsers,
            RegistryMetrics metrics) {
        this.api = api;
        this.view = view;
        this.leader = leader;
        this.parsers = parsers;
        this.metrics = metrics;
    }

    /// Blocks, so call it on a virtual thread. Never throws.
    public RegistryResponse handle(RegistryRequest request, Caller caller) {
        Optional<RegistryCall> call = Routes.match(request);
        String route = call.map(
                        known -> known.route().method() + " " + known.route().pattern())
                .orElse("unknown");
        RegistryResponse response;
        try {
            response = serve(call.orElse(null), request, caller.withApi(route));
        } catch (RegistryUnavailableException unavailable) {
            response = unavailable.toResponse();
        } catch (RuntimeException | StackOverflowError bug) {
            failures.line().addKeyValue("route", route).setCause(bug).log("a request to the schema registry failed");
            response = RegistryResponse.error(500, "Internal error; see the node's log");
        }
        metrics.onResponse(route, response.status());
        return response;
    }

    /// Whether some ACL allows `caller` to use some subject.
    public boolean hasAnyAccess(Caller caller) {
        ClientPermissions acls = api.security().permissionsOf(caller);
        return Stream.of(Access.values())
                .anyMatch(access -> acls.isAllowedOnAny(ResourceType.CLUSTER, AclOperation.valueOf(access.name())));
    }

    private RegistryResponse serve(@Nullable RegistryCall call, RegistryRequest request, Caller caller) {
        Decided decided;
        if (call == null || call.route().scope() == RegistryRoute.Scope.NONE) {
            decided = api.decide(caller, request, RegistryState.EMPTY).result();
        } else {
            decided = call.route().writes() ? write(request, caller) : read(call, request, caller);
        }
        ResourcePermission denied = decided.denied();
        if (denied != null) {
            var _ = api.security().permissionsOf(caller).authorize(denied); // Logs the denial.
        }
        return decided.response();
    }

    private Decided read(RegistryCall call, RegistryRequest request, Caller caller) {
        Freshness needed = Freshness.neededBy(call, request, view.state());
        if (needed == Freshness.CURRENT_IF_POSSIBLE) {
            tryToCatchUp(BRIEF_CATCH_UP_MS);
        }
        if (needed != Freshness.CURRENT) {
            Decided local = evaluate(request, caller, view.state());
            if (local.response().isOk()) {
                return local;
            }
        }
        return evaluate(request, caller, catchUp(CATCH_UP_MS));
    }

    private Decided write(RegistryRequest request, Caller caller) {
        WaitDeadline deadline = WaitDeadline.ofRequest();
        boolean isDeletion = request.method().equals("DELETE");
        if (!leader.topic().isReady()) {
            // Only a request that is valid and authorized creates the topic.
            Decided trial = evaluate(request, caller, catchUp(CATCH_UP_MS));
            if (!trial.isChange()) {
                return trial;
            }
            leader.topic().create(deadline);
        } else if (isDeletion) {
            catchUp(CATCH_UP_MS); // A deletion is sent only once, so it waits for a leader that responds.
        }
        WriteResult result = leader.write(caller, request, deadline);
        if (result instanceof Decided decided) {
            if (decided.isChange()) {
                audit(request, caller, Errors.NONE);
                if (isDeletion) {
                    tryToCatchUp(CATCH_UP_MS); // A read by id on this node must not find what was deleted.
                }
            }
            return decided;
        }
        audit(request, caller, Errors.REQUEST_TIMED_OUT);
        throw new RegistryUnavailableException(
                RegistryUnavailableException.FORWARDING_FAILED,
                ((Unknown) result).reason() + ". The change may or may not have taken effect.");
    }

    private void tryToCatchUp(long timeoutMs) {
        try {
            catchUp(timeoutMs);
        } catch (RegistryUnavailableException unavailable) {
            LOG.atDebug().setCause(unavailable).log("this node's copy of the schema registry may lag");
        }
    }

    private void audit(RegistryRequest request, Caller caller, Errors outcome) {
        AdminChange change = AdminChange.of("schema registry changed", outcome.code())
                .with("path", "/" + String.join("/", request.path()));
        api.security()
                .audit(
                        caller,
                        request.parameter("permanent")
                                .map(value -> change.with("permanent", value))
                                .orElse(change))
                .join();
    }

    private RegistryState catchUp(long timeoutMs) {
        return WaitDeadline.in(timeoutMs).await(view.catchUp(), "catching up with its leader");
    }

    private Decided evaluate(RegistryRequest request, Caller caller, RegistryState state) {
        boolean mayParse =
                !request.method().equals("GET") || request.parameter("format").isPresent();
        return mayParse
                ? parsers.run(
                        List.of(caller.principal(), caller.address()),
                        () -> api.decide(caller, request, state).result(),
                        WaitDeadline.ofRequest())
                : api.decide(caller, request, state).result();
    }
}

package io.chronik.security.audit;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.base.Lane;
import io.chronik.net.ClientRequest;
import io.chronik.security.acl.AclPolicy;
import io.chronik.security.acl.AuthorizationState;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;

/// Writes one line per resource for authorization decisions and for administrative changes. Any thread.
///
/// Every change is written. Any client can cause decisions, so they are bounded: an address gets [#LINES_IN_PERIOD]
/// lines a second, and beyond that only decisions that were not written recently. So a large request is logged whole,
/// and a client that retries it does not fill the disk. The number of omitted lines is logged each second.
///
/// The lines of a large request are one event each on the lane, which hands a long run over to the workers. So they
/// do not stall the thread that the request came on.
public final class AuditLog {
    public static final long PERIOD_MS = 1_000;
    public static final int LINES_IN_PERIOD = 10;
    /// How many addresses get their own allowance. All further addresses share one.
    static final int MAX_SOURCES = 1_000;
    /// How long a written decision is remembered at most.
    public static final long RECENT_MS = 600_000;
    /// When this many are remembered, only the allowance per address is left. It also bounds `backlog`.
    public static final int MAX_RECENT = 20_000;

    /// The sender of a request. `api` is the API's name, or the path of an HTTP request.
    public record Origin(KafkaPrincipal principal, InetAddress from, String clientId, String api) {
        public static Origin of(Caller caller) {
            return new Origin(caller.principal(), caller.address(), caller.clientId(), caller.api());
        }

        public static Origin of(ClientRequest request) {
            return new Origin(
                    request.connection().principal(),
                    request.connection().peer(),
                    String.valueOf(request.header().clientId()),
                    request.header().apiKey().name);
        }
    }

    /// One authorization decision. `rule` gives the reason, and is called only if the line is written.
    public record Entry(Origin origin, ResourcePermission requested, boolean allowed, Supplier<String> rule) {
        /// The entry with the reason that `state` gives. The authorizer learns of new ACLs a moment before the state
        /// does, and then the state's reason would contradict the decision.
        public static Entry explained(
                Origin origin,
                ResourcePermission requested,
                boolean allowed,
                AuthorizationState state,
                SecurityProtocol protocol) {
            return new Entry(origin, requested, allowed, () -> {
                AclPolicy.Verdict verdict = state.explain(
                        origin.principal(),
                        protocol,
                        origin.from().getHostAddress(),
                        requested.permission(),
                        requested.name());
                return verdict.allowed() == allowed ? verdict.rule() : "the ACLs changed during the request";
            });
        }
    }

    private static final class Count {
        int lines;
        int leftOut;
    }

    private final Lane lane;
    private final Logger log;

    /// The counts of the current second, by address. Guarded by `this`, like the fields below.
    private final Map<String, Count> sources = new HashMap<>();

    /// Fingerprints of decisions, because names can be long.
    private Set<Long> recent = new HashSet<>();

    /// Decisions beyond their address's allowance. The first stays until it is written.
    private final Queue<Runnable> backlog = new ArrayDeque<>();

    public AuditLog(Lane lane, Logger log) {
        this.log = log;
        this.lane = lane;
    }

    // ---- Decisions ----

    public void add(Entry entry) {
        ResourcePermission requested = entry.requested();
        String event = entry.allowed() + " " + requested.permission() + " " + requested.name();
        Runnable line = () -> write(entry);
        if (admit(entry.origin(), event, true, line)) line.run();
    }

    /// Bounded like decisions. A success is written once in [#RECENT_MS], since HTTP authenticates each request.
    ///
    /// @param user the name that the client gave; empty if it is unknown
    /// @param failure the reason, without any secret; null for a success
    public void addAuthentication(Origin origin, String user, String mechanism, @Nullable String failure) {
        Runnable line = () -> writeAuthentication(origin, user, mechanism, failure);
        if (admit(origin, mechanism + " " + (failure == null) + " " + user, failure != null, line)) line.run();
    }

    /// True when the caller is to write the line; otherwise it is queued or left out.
    private synchronized boolean admit(Origin origin, String event, boolean writesRepeats, Runnable line) {
        String address = origin.from().getHostAddress();
        long fingerprint = fingerprint(origin, address, event);
        if (!writesRepeats && recent.contains(fingerprint)) return false;
        if (sources.isEmpty()) lane.after(PERIOD_MS, this::endPeriod);
        if (recent.isEmpty()) lane.after(RECENT_MS, this::forgetRecent);
        String source = sources.size() < MAX_SOURCES || sources.containsKey(address) ? address : "others";
        Count count = sources.computeIfAbsent(source, _ -> new Count());
        boolean isNew = recent.size() < MAX_RECENT && recent.add(fingerprint);
        if (count.lines < LINES_IN_PERIOD) {
            count.lines++;
            return true;
        }
        if (isNew) {
            if (backlog.isEmpty()) lane.after(0, this::writeBacklog);
            backlog.add(line);
        } else {
            count.leftOut++;
        }
        return false;
    }

    /// The fingerprint is computed without the client id, which a client can change with each request.
    private static long fingerprint(Origin origin, String address, String event) {
        String text = origin.principal() + " " + address + " " + origin.api() + " " + event;
        long hash = 0;
        for (int i = 0; i < text.length(); i++) hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        return hash;
    }

    private void writeBacklog() {
        Runnable line = firstOfBacklog();
        if (line == null) return;
        line.run();
        if (removeFirstOfBacklog()) lane.execute(this::writeBacklog);
    }

    private synchronized @Nullable Runnable firstOfBacklog() {
        return backlog.peek();
    }

    /// True when there are more.
    private synchronized boolean removeFirstOfBacklog() {
        backlog.remove();
        return !backlog.isEmpty();
    }

    private void write(Entry entry) {
        withOrigin(entry.allowed() ? log.atInfo() : log.atWarn(), entry.origin())
                .addKeyValue("operation", entry.requested().permission().operation())
                .addKeyValue("on", entry.requested().permission().type())
                .addKeyValue("name", entry.requested().name())
                .addKeyValue("rule", entry.rule()::get)
                .log(entry.allowed() ? "allowed" : "denied");
    }

    private void writeAuthentication(Origin origin, String user, String mechanism, @Nullable String failure) {
        LoggingEventBuilder line = withOrigin(failure == null ? log.atInfo() : log.atWarn(), origin)
                .addKeyValue("user", user)
                .addKeyValue("mechanism", mechanism);
        if (failure == null) line.log("authenticated");
        else line.addKeyValue("reason", failure).log("authentication failed");
    }

    private void endPeriod() {
        Map<String, Count> ended;
        synchronized (this) {
            ended = new HashMap<>(sources);
            sources.clear();
        }
        ended.forEach((source, count) -> {
            if (count.leftOut > 0)
                log.atWarn()
                        .addKeyValue("from", source)
                        .addKeyValue("leftOut", count.leftOut)
                        .log("repeated authorization decisions were not logged");
        });
    }

    private synchronized void forgetRecent() {
        recent = new HashSet<>();
    }

    // ---- Changes ----

    /// Runs `then`, which must not throw, when all lines are written. Holding a response back until then bounds what
    /// waits here by the requests in flight.
    public void add(Origin origin, List<AdminChange> changes, Runnable then) {
        if (changes.isEmpty()) then.run();
        else lane.execute(() -> writeNext(origin, changes.iterator(), then));
    }

    private void writeNext(Origin origin, Iterator<AdminChange> changes, Runnable then) {
        write(origin, changes.next());
        if (changes.hasNext()) lane.execute(() -> writeNext(origin, changes, then));
        else then.run();
    }

    private void write(Origin origin, AdminChange change) {
        boolean isCertain = change.error() == Errors.NONE;
        LoggingEventBuilder line = withOrigin(isCertain ? log.atInfo() : log.atWarn(), origin);
        if (!isCertain) line = line.addKeyValue("change", change.what()).addKeyValue("error", change.error());
        for (AdminChange.Detail detail : change.details()) line = line.addKeyValue(detail.key(), detail.value());
        line.log(isCertain ? change.what() : "the outcome of a change is unknown");
    }

    private static LoggingEventBuilder withOrigin(LoggingEventBuilder line, Origin origin) {
        return line.addKeyValue("who", origin.principal())
                .addKeyValue("from", origin.from().getHostAddress())
                .addKeyValue("client", origin.clientId())
                .addKeyValue("api", origin.api());
    }
}

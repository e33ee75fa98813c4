package io.chronik.security.sasl;

import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.net.ConnectionAuthenticator;
import io.chronik.net.ConnectionControl;
import io.chronik.net.RequestHandler;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// SASL authentication on one listener. It gives each connection a [SaslConnectionHandler], and logs and counts
/// the outcomes. Thread-safe.
public final class SaslAuthenticator implements ConnectionAuthenticator {
    private static final RateLimitedLogger FAILURES =
            new RateLimitedLogger(LoggerFactory.getLogger(SaslAuthenticator.class), Level.WARN);
    private static final RateLimitedLogger INTERNAL_ERRORS =
            new RateLimitedLogger(LoggerFactory.getLogger(SaslAuthenticator.class), Level.ERROR);

    private final SaslPolicy policy;
    private final AuthenticationThreads threads;
    private final AuthenticationMeter meter;
    private final LongSupplier nowMs;
    private final Set<SaslConnectionHandler> authenticated = ConcurrentHashMap.newKeySet();

    SaslAuthenticator(SaslPolicy policy, AuthenticationThreads threads, AuthenticationMeter meter, LongSupplier nowMs) {
        this.nowMs = nowMs;
        this.policy = policy;
        this.threads = threads;
        this.meter = meter;
    }

    @Override
    public RequestHandler wrap(ConnectionControl connection, RequestHandler requests) {
        return new SaslConnectionHandler(connection, requests, policy, this);
    }

    /// Closes the connections of users and tokens that have been deleted.
    public void onCredentialsChanged() {
        authenticated.forEach(SaslConnectionHandler::closeIfUserDeleted);
    }

    long nowMs() {
        return nowMs.getAsLong();
    }

    void compute(Runnable step) {
        threads.start(step);
    }

    /// Checks the user again, because it may have been deleted since its credentials were read.
    void onAccepted(SaslConnectionHandler handler, ConnectionControl connection, String mechanism) {
        meter.onAuthentication(
                connection.client(), connection.client().principal().getName(), mechanism, null);
        authenticated.add(handler);
        handler.closeIfUserDeleted();
    }

    void onClosed(SaslConnectionHandler handler) {
        authenticated.remove(handler);
    }

    /// `claimed` is untrusted input from the client.
    void onRejected(ConnectionControl connection, String mechanism, String claimed, String cause) {
        String known = policy.mechanisms().containsKey(mechanism) ? mechanism : "other";
        meter.onAuthentication(connection.client(), claimed, known, cause);
        log(connection, mechanism, claimed, cause, "authentication failed");
    }

    /// Logs an internal error, and returns the reason to give for the failed authentication.
    static String onInternalError(Throwable failure) {
        INTERNAL_ERRORS.line().setCause(failure).log("internal error during authentication");
        return "internal error";
    }

    /// An authenticated session has expired, or its user has been deleted.
    void onEnded(ConnectionControl connection, SaslSession session, String cause) {
        String user = session.user().principal().getName();
        log(connection, session.mechanism(), user, cause, "SASL session ended; closing the connection");
    }

    private static void log(ConnectionControl connection, String mechanism, String user, String cause, String message) {
        var line = FAILURES.line()
                .addKeyValue("reason", cause)
                .addKeyValue("listener", connection.client().listener())
                .addKeyValue("peer", connection.client().peer().getHostAddress());
        if (!mechanism.isEmpty()) line = line.addKeyValue("mechanism", mechanism);
        if (!user.isEmpty()) line = line.addKeyValue("user", user);
        line.log(message);
    }
}

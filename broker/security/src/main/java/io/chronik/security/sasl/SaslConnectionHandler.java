package io.chronik.security.sasl;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.chronik.base.Principals;
import io.chronik.net.ClientConnection.CloseEvent;
import io.chronik.net.ClientRequest;
import io.chronik.net.ConnectionAuthenticator;
import io.chronik.net.ConnectionControl;
import io.chronik.net.RequestHandler;
import java.util.ArrayList;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.requests.SaslHandshakeResponse;
import org.jspecify.annotations.Nullable;

/// The SASL state machine of one connection. It passes requests on only once the client has authenticated. Runs on
/// the connection's event loop, except for the steps of the [SaslExchange].
///
///     SaslHandshake ─▶ SaslAuthenticate, as often as the mechanism needs ─▶ requests ─▶ SaslHandshake ...
///
/// After a SaslHandshake v0, both sides send raw SASL tokens without Kafka headers. Nothing is read from the
/// connection while a message is being evaluated. A failure is reported after a delay, and closes the connection.
final class SaslConnectionHandler implements RequestHandler {
    /// An authentication in progress.
    private record Attempt(SaslMechanism mechanism, SaslExchange exchange, long startNs) {}

    /// Sends the result of a step, either in a SaslAuthenticate response or as a raw token.
    private interface Responder {
        void accepted(byte[] message, long lifetimeMs);

        void rejected(String clientMessage);
    }

    private final ConnectionControl connection;
    private final RequestHandler requests;
    private final SaslPolicy policy;
    private final SaslAuthenticator authenticator;

    private @Nullable Attempt attempt;
    private volatile @Nullable SaslSession session;
    private @Nullable CloseEvent deadline;
    /// Set while a step is evaluated or a failure is delayed. The timeout does not fire then, because the client is
    /// waiting for the node.
    private boolean busy;

    private volatile boolean closed;

    SaslConnectionHandler(
            ConnectionControl connection, RequestHandler requests, SaslPolicy policy, SaslAuthenticator authenticator) {
        this.connection = connection;
        this.requests = requests;
        this.policy = policy;
        this.authenticator = authenticator;
        connection.client().onClose(this::onClosed);
        if (policy.required()) {
            connection.limitFrames(policy.config().maxMessageBytes());
            startTimeout();
        }
    }

    @Override
    public boolean serves(ApiKeys api, short version) {
        boolean known = requests.serves(api, version);
        return known && (isAuthenticated() || attempt != null || ConnectionAuthenticator.precedesAuthentication(api));
    }

    @Override
    public String rejectionReason() {
        return isAuthenticated() || attempt != null ? requests.rejectionReason() : "request before authentication";
    }

    @Override
    public boolean isAuthenticated() {
        return attempt == null && (session != null || !policy.required());
    }

    @Override
    public void handle(ClientRequest request) {
        SaslSession now = session;
        if (attempt != null) {
            if (request.body() instanceof SaslAuthenticateRequest message) onMessage(request, message);
            else rejectOutOfOrder(request, "unexpected request during SASL authentication");
        } else if (request.body() instanceof SaslHandshakeRequest handshake
                && (now == null || now.mayReauthenticate(request.receivedNs()))) {
            onHandshake(request, handshake);
        } else if (now != null && now.isExpired(request.receivedNs())) {
            authenticator.onEnded(connection, now, "the session expired and the client did not re-authenticate");
            request.close("SASL session expired");
        } else if (isAuthenticated() || request.body() instanceof ApiVersionsRequest) {
            requests.handle(request);
        } else {
            rejectOutOfOrder(request, "SaslAuthenticate without SaslHandshake");
        }
    }

    private void rejectOutOfOrder(ClientRequest request, String cause) {
        authenticator.onRejected(connection, "", "", cause);
        request.fail(new IllegalSaslStateException(cause));
        connection.finish();
    }

    private void onHandshake(ClientRequest request, SaslHandshakeRequest handshake) {
        String wanted = handshake.data().mechanism();
        SaslMechanism mechanism = policy.mechanism(wanted);
        SaslHandshakeResponseData response = new SaslHandshakeResponseData()
                .setMechanisms(new ArrayList<>(policy.config().mechanisms()));
        if (mechanism == null) {
            response.setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code());
            reject(
                    wanted,
                    "",
                    "the mechanism is not enabled on this listener",
                    0,
                    () -> request.reply(new SaslHandshakeResponse(response)));
            return;
        }
        attempt = new Attempt(mechanism, mechanism.begin(), request.receivedNs());
        if (session == null) connection.limitFrames(policy.config().maxMessageBytes());
        startTimeout();
        if (request.header().apiVersion() == 0) connection.takeTokens(this::onToken);
        request.reply(new SaslHandshakeResponse(response));
    }

    private void onMessage(ClientRequest request, SaslAuthenticateRequest message) {
        evaluate(message.data().authBytes(), new Responder() {
            @Override
            public void accepted(byte[] response, long lifetimeMs) {
                request.reply(new SaslAuthenticateResponse(new SaslAuthenticateResponseData()
                        .setAuthBytes(response)
                        .setSessionLifetimeMs(lifetimeMs)));
            }

            @Override
            public void rejected(String clientMessage) {
                request.reply(new SaslAuthenticateResponse(new SaslAuthenticateResponseData()
                        .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                        .setErrorMessage(clientMessage)));
            }
        });
    }

    /// A client that sends raw tokens gets no error message. Its connection is just closed.
    private void onToken(byte[] token) {
        evaluate(token, new Responder() {
            @Override
            public void accepted(byte[] response, long lifetimeMs) {
                connection.sendToken(response);
            }

            @Override
            public void rejected(String clientMessage) {}
        });
    }

    private void evaluate(byte[] message, Responder responder) {
        Attempt current = attempt;
        if (current == null) throw new IllegalStateException("no authentication is in progress");
        busy = true;
        connection.hold(true);
        long startNs = System.nanoTime();
        authenticator.compute(() -> {
            if (closed) return;
            SaslStep step = next(current.exchange(), message);
            connection.client().eventLoop().execute(() -> {
                onStep(current, step, responder, NANOSECONDS.toMillis(System.nanoTime() - startNs));
            });
        });
    }

    /// Always returns a step, because the client would otherwise wait forever.
    private static SaslStep next(SaslExchange exchange, byte[] message) {
        try {
            return exchange.next(message);
        } catch (RuntimeException | Error failure) {
            return new SaslStep.Rejected(
                    "", SaslAuthenticator.onInternalError(failure), "Authentication failed: internal error");
        }
    }

    private void onStep(Attempt current, SaslStep step, Responder responder, long tookMs) {
        switch (step) {
            case SaslStep.Challenge(byte[] message) -> {
                responder.accepted(message, 0);
                resume();
            }
            case SaslStep.Accepted(AuthenticatedUser user, byte[] message) ->
                onAccepted(current, user, message, responder, tookMs);
            case SaslStep.Rejected(String claimed, String cause, String clientMessage) ->
                reject(current.mechanism().name(), claimed, cause, tookMs, () -> responder.rejected(clientMessage));
        }
    }

    private void onAccepted(Attempt current, AuthenticatedUser user, byte[] message, Responder responder, long tookMs) {
        String mechanism = current.mechanism().name();
        String claimed = user.principal().getName();
        SaslSession before = session;
        if (before != null
                && !Principals.withoutGroups(before.user().principal())
                        .equals(Principals.withoutGroups(user.principal()))) {
            reject(
                    mechanism,
                    claimed,
                    "re-authentication as a different user",
                    tookMs,
                    () -> responder.rejected("Authentication failed: the user cannot change on a connection"));
            return;
        }
        if (before != null && !before.mechanism().equals(mechanism)) {
            reject(
                    mechanism,
                    claimed,
                    "re-authentication with a different mechanism",
                    tookMs,
                    () -> responder.rejected("Authentication failed: the mechanism cannot change on a connection"));
            return;
        }
        long lifetimeMs = user.lifetimeMs(authenticator.nowMs(), policy.maxSessionMs(mechanism));
        long expiresNs = System.nanoTime() + MILLISECONDS.toNanos(lifetimeMs);
        session = new SaslSession(mechanism, user, lifetimeMs > 0, expiresNs, before != null, current.startNs());
        attempt = null;
        cancelTimeout();
        connection.takeTokens(null);
        connection.limitFrames(Integer.MAX_VALUE);
        connection.identify(user.principal());
        authenticator.onAccepted(this, connection, mechanism);
        responder.accepted(message, lifetimeMs);
        resume();
    }

    private void resume() {
        busy = false;
        connection.hold(false);
    }

    /// Stops reading, runs `respond` after the failure delay, and closes the connection.
    private void reject(String mechanism, String claimed, String cause, long tookMs, Runnable respond) {
        authenticator.onRejected(connection, mechanism, claimed, cause);
        busy = true;
        connection.hold(true);
        CloseEvent _ = connection.after(policy.failureDelayMs(tookMs), () -> {
            respond.run();
            connection.finish();
        });
    }

    private void startTimeout() {
        cancelTimeout();
        deadline = connection.after(policy.timeoutMs(), this::onTimeout);
    }

    private void cancelTimeout() {
        if (deadline != null) deadline.cancel();
        deadline = null;
    }

    private void onTimeout() {
        if (busy) {
            startTimeout();
            return;
        }
        Attempt current = attempt;
        authenticator.onRejected(
                connection, current == null ? "" : current.mechanism().name(), "", "authentication timed out");
        connection.finish();
    }

    private void onClosed() {
        closed = true;
        cancelTimeout();
        authenticator.onClosed(this);
    }

    /// Closes the connection if its user or token has been deleted. Thread-safe.
    void closeIfUserDeleted() {
        SaslSession now = session;
        if (now == null || now.user().stillExists().getAsBoolean()) return;
        authenticator.onEnded(connection, now, "the user or token was deleted");
        connection.client().eventLoop().execute(connection::close);
    }
}

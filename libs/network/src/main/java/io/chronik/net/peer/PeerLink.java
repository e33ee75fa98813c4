package io.chronik.net.peer;

import io.chronik.base.Backoff;
import io.chronik.base.Lane;
import io.chronik.host.config.HostPort;
import io.chronik.log.disk.SystemError;
import io.chronik.net.transport.Dialer;
import io.chronik.net.transport.OutboundConnection;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The requests to one peer for one purpose, over a series of connections. Everything runs on the dialer's lane.
///
///     no session --a request waits, back-off over--> Greeting --ApiVersions answered--> Ready
///     any session --closed, refused, silent--> no session
///
/// Requests in flight fail when their session ends. Queued requests stay for the next session, unless this one
/// never became ready, in which case the peer is down and they fail too. The next session opens immediately if this
/// one delivered a response, and otherwise after a backoff.
final class PeerLink implements PeerConnection {
    static final int MAX_IN_FLIGHT = 8;
    static final int MAX_WAITING = 1_000;
    static final Backoff BACKOFF = new Backoff(20, 500);
    /// The timeout from the first packet until the peer's ApiVersions response.
    static final long OPEN_TIMEOUT_MS = 1_500;

    static final int MAX_FRAME_BYTES = 100 * 1024 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);
    /// Responses with fields that are not copied out of the frame when it is parsed.
    private static final Set<ApiKeys> POINTING_INTO_FRAME = Set.of(ApiKeys.FETCH, ApiKeys.FETCH_SNAPSHOT);

    /// Which timers end the wait for a new connection and for a response; both run on the dialer's lane.
    ///
    /// @param keepsConnection whether a connection that timed out stays open, unused, until another one has brought
    ///     a response. The controller takes a closed heartbeat connection for the end of this process
    /// @param measuresSilence whether a request's timeout begins again whenever bytes arrive. Otherwise a response
    ///     that is too large for a slow network would be requested for ever
    record Timeouts(Lane ofOpening, Lane ofRequests, boolean keepsConnection, boolean measuresSilence) {}

    private final Dialer dialer;
    private final Timeouts timeouts;
    private final Backoff backoff;
    private final Supplier<Optional<HostPort>> address;
    private final Supplier<PeerIdentity> identity;
    private final List<Consumer<Reason>> listeners = new CopyOnWriteArrayList<>();
    private final ArrayDeque<PeerRequest> waiting = new ArrayDeque<>();
    private @Nullable Session session;
    /// A session that has been replaced, and sends no more requests.
    private @Nullable Session retired;
    /// Has timed out; see [Timeouts#keepsConnection].
    private @Nullable OutboundConnection abandoned;
    private int lastCorrelationId;
    private long backoffMs;
    private long retryAtMs = Long.MIN_VALUE;
    private boolean retryScheduled;
    private boolean closed;

    PeerLink(
            Dialer dialer,
            Timeouts timeouts,
            Backoff backoff,
            Supplier<Optional<HostPort>> address,
            Supplier<PeerIdentity> identity) {
        this.dialer = dialer;
        this.timeouts = timeouts;
        this.backoff = backoff;
        this.address = address;
        this.identity = identity;
    }

    @Override
    public CompletionStage<PeerResponse> send(
            AbstractRequest.Builder<? extends AbstractRequest> request, int timeoutMs) {
        PeerRequest added = new PeerRequest(request);
        dialer.execute(() -> add(added, timeoutMs));
        return added.response;
    }

    @Override
    public void onClosed(Consumer<Reason> told) {
        listeners.add(told);
    }

    /// Switches to a new connection, for instance after a change of the TLS mode, once no request is in flight. The
    /// old connection stays open until the new one has delivered a response, because the peer would take its close
    /// for the exit of this process.
    void renew() {
        dialer.execute(() -> {
            if (session == null) return;
            session.renewing = true;
            session.retireIfIdle();
        });
    }

    /// Closes the link permanently, and fails all its requests.
    void close() {
        dialer.execute(() -> {
            closed = true;
            closeAbandoned();
            if (retired != null) retired.end(Reason.CLOSED_HERE);
            if (session != null) session.end(Reason.CLOSED_HERE);
            failWaiting("this node is shutting down");
        });
    }

    private void add(PeerRequest request, int timeoutMs) {
        if (closed || waiting.size() >= MAX_WAITING) {
            request.fail(new DisconnectException(closed ? "closed" : "too many requests are queued for this node"));
            return;
        }
        startTimer(request, timeoutMs, timeoutMs);
        waiting.add(request);
        advance();
    }

    private void startTimer(PeerRequest request, long restMs, int timeoutMs) {
        request.startTimer(timeouts.ofRequests().after(restMs, () -> onTimeout(request, timeoutMs)));
    }

    private void onTimeout(PeerRequest request, int timeoutMs) {
        long restMs = session == null ? 0 : session.lastBytesMs + timeoutMs - dialer.nowMs();
        if (restMs > 0) {
            startTimer(request, restMs, timeoutMs);
            return;
        }
        TimeoutException late = new TimeoutException("no response within " + timeoutMs + " ms");
        if (waiting.remove(request)) request.fail(late);
        else if (session != null && session.inFlight.remove(request)) {
            request.fail(late);
            session.end(Reason.TIMED_OUT);
        }
    }

    private void advance() {
        if (session != null) session.sendWaiting();
        else if (!closed && !waiting.isEmpty()) open();
    }

    private void open() {
        long restMs = retryAtMs - dialer.nowMs();
        if (retryAtMs == Long.MIN_VALUE || restMs <= 0) {
            session = new Session();
            session.open();
        } else if (!retryScheduled) {
            retryScheduled = true;
            dialer.after(restMs, () -> {
                retryScheduled = false;
                advance();
            });
        }
    }

    private void onEnded(Session ended, Reason reason) {
        if (ended == retired) {
            retired = null;
            if (reason != Reason.CLOSED_HERE) for (Consumer<Reason> told : listeners) told.accept(reason);
            return;
        }
        session = null;
        backoffMs = ended.responded ? 0 : backoff.after(backoffMs);
        retryAtMs = dialer.nowMs() + backoffMs;
        // Notify the listeners first, so that they know the reason when the requests fail.
        for (Consumer<Reason> told : listeners) told.accept(reason);
        for (PeerRequest lost : ended.inFlight) lost.fail(new DisconnectException("connection closed: " + reason));
        if (ended.versions == null) failWaiting("no connection: " + reason);
        advance();
    }

    private void closeAbandoned() {
        if (abandoned != null) abandoned.close();
        abandoned = null;
    }

    private void failWaiting(String why) {
        List<PeerRequest> failed = List.copyOf(waiting);
        waiting.clear();
        for (PeerRequest request : failed) request.fail(new DisconnectException(why));
    }

    /// One TCP connection, from before it is opened until it has ended.
    private final class Session implements OutboundConnection.Events {
        private final ArrayDeque<PeerRequest> inFlight = new ArrayDeque<>(MAX_IN_FLIGHT);
        private @Nullable OutboundConnection wire;
        /// Null until the peer's ApiVersions response.
        private @Nullable PeerVersions versions;
        private @Nullable RequestHeader greeting;
        private boolean opened;
        private boolean responded;
        private boolean ended;
        /// Sends no more requests; the next session will.
        private boolean renewing;
        /// See [Timeouts#measuresSilence].
        private long lastBytesMs = Long.MIN_VALUE / 2;

        void open() {
            Optional<HostPort> known = address.get();
            if (known.isEmpty()) {
                dialer.execute(() -> end(Reason.UNREACHABLE));
                return;
            }
            wire = dialer.open(known.get(), MAX_FRAME_BYTES, this);
            timeouts.ofOpening().after(OPEN_TIMEOUT_MS, () -> {
                if (versions == null) end(opened ? Reason.TIMED_OUT : Reason.UNREACHABLE);
            });
        }

        @Override
        public void onOpen() {
            if (ended) return;
            opened = true;
            greet(ApiKeys.API_VERSIONS.latestVersion(false));
        }

        private void greet(short version) {
            ApiVersionsRequest request = new ApiVersionsRequest(identity.get().greeting(), version);
            greeting = write(request);
        }

        private RequestHeader write(AbstractRequest request) {
            RequestHeader header = new RequestHeader(
                    request.apiKey(), request.version(), identity.get().clientId(), ++lastCorrelationId);
            if (wire != null) wire.send(request.serializeWithHeader(header));
            return header;
        }

        void sendWaiting() {
            while (versions != null && !ended && !renewing && inFlight.size() < MAX_IN_FLIGHT && !waiting.isEmpty()) {
                send(versions, waiting.remove());
            }
        }

        private void send(PeerVersions known, PeerRequest request) {
            OptionalInt version = known.versionFor(request.builder);
            if (version.isEmpty()) {
                request.fail(new UnsupportedVersionException("the node does not support " + request.builder.apiKey()));
                return;
            }
            try {
                request.header = write(request.builder.build((short) version.getAsInt()));
            } catch (RuntimeException e) { // The request cannot be expressed in that version.
                request.fail(e);
                return;
            }
            inFlight.add(request);
        }

        @Override
        public void onBytes() {
            if (timeouts.measuresSilence() && versions != null) lastBytesMs = dialer.nowMs();
        }

        @Override
        public void onFrame(ByteBuffer frame, Runnable release) {
            if (ended) {
                release.run();
                return;
            }
            if (versions == null) {
                onGreeted(frame, release);
                return;
            }
            PeerRequest request = inFlight.poll();
            AbstractResponse body = request == null ? null : parsed(request.header, frame);
            if (request == null || body == null) {
                release.run();
                if (request != null) request.fail(new DisconnectException("malformed response"));
                end(Reason.CLOSED_HERE);
                return;
            }
            responded = true;
            boolean holds = POINTING_INTO_FRAME.contains(body.apiKey());
            if (!holds) release.run();
            request.succeed(body, holds ? release : () -> {});
            closeAbandoned();
            if (retired != null) retired.end(Reason.CLOSED_HERE);
            sendWaiting();
            retireIfIdle();
        }

        private void onGreeted(ByteBuffer frame, Runnable release) {
            AbstractResponse body = parsed(greeting, frame);
            release.run();
            if (!(body instanceof ApiVersionsResponse told)) {
                end(Reason.CLOSED_HERE);
                return;
            }
            Errors error = Errors.forCode(told.data().errorCode());
            switch (error) {
                case NONE -> {
                    versions = new PeerVersions(told);
                    sendWaiting();
                    retireIfIdle();
                }
                case UNSUPPORTED_VERSION -> {
                    var theirs = told.apiVersion(ApiKeys.API_VERSIONS.id);
                    boolean lower = theirs != null && greeting != null && theirs.maxVersion() < greeting.apiVersion();
                    if (lower) greet(theirs.maxVersion());
                    else end(Reason.UNREACHABLE);
                }
                case BROKER_NOT_AVAILABLE -> end(Reason.UNREACHABLE); // The node is starting.
                default -> {
                    (backoffMs == 0 ? LOG.atWarn() : LOG.atDebug())
                            .addKeyValue(
                                    "address",
                                    address.get().map(HostPort::toString).orElse(""))
                            .addKeyValue("error", error)
                            .log("the node at this address has a different node id or cluster id than expected");
                    end(Reason.UNREACHABLE);
                }
            }
        }

        private static @Nullable AbstractResponse parsed(@Nullable RequestHeader header, ByteBuffer frame) {
            if (header == null) return null;
            try {
                return AbstractResponse.parseResponse(frame, header);
            } catch (RuntimeException e) {
                LOG.atError()
                        .setCause(e)
                        .addKeyValue("api", header.apiKey())
                        .log("malformed response from another node");
                return null;
            }
        }

        @Override
        public void onClosed(@Nullable Throwable failure) {
            end(opened ? Reason.CLOSED_BY_PEER : refused(failure) ? Reason.REFUSED : Reason.UNREACHABLE);
        }

        private static boolean refused(@Nullable Throwable failure) {
            return failure instanceof ConnectException && SystemError.CONNECTION_REFUSED.isCauseOf(failure);
        }

        /// A session that is not ready yet continues until it is, because ending it would fail the queued
        /// requests.
        void retireIfIdle() {
            if (!renewing || ended || versions == null || !inFlight.isEmpty() || retired != null) return;
            retired = this;
            session = null;
            advance();
        }

        /// Once; later calls do nothing.
        void end(Reason reason) {
            if (ended) return;
            ended = true;
            if (reason == Reason.TIMED_OUT && timeouts.keepsConnection() && versions != null) {
                // The peer has responded on this connection, so it has read what the previous one carried.
                closeAbandoned();
                abandoned = wire;
            } else if (wire != null) {
                wire.close();
            }
            onEnded(this, reason);
        }
    }
}

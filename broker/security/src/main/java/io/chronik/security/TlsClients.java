package io.chronik.security;

import io.chronik.api.authorization.Caller;
import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.source.ImageListener;
import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import io.chronik.net.ConnectionAuthenticator;
import io.chronik.net.ConnectionControl;
import io.chronik.net.DelegatingHandler;
import io.chronik.net.RequestHandler;
import io.chronik.security.authorization.RequestAuthorizer;
import io.chronik.security.sasl.CredentialStore;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Closes the connections that SASL does not watch: those of revoked certificates, and anonymous ones that the cluster
/// does not admit. Thread-safe.
final class TlsClients implements ImageListener {
    private static final RateLimitedLogger REJECTED =
            new RateLimitedLogger(LoggerFactory.getLogger(TlsClients.class), Level.WARN);

    private final CredentialStore credentials;
    private final RequestAuthorizer authorizer;
    private final Set<Watch> watched = ConcurrentHashMap.newKeySet();

    TlsClients(CredentialStore credentials, RequestAuthorizer authorizer) {
        this.credentials = credentials;
        this.authorizer = authorizer;
    }

    /// `requests` includes SASL, if the listener offers it.
    RequestHandler watch(ConnectionControl connection, RequestHandler requests) {
        return new Watch(connection, requests);
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (!delta.security() && !delta.configs().contains(ClusterImage.ALL_NODES)) return;
        for (Watch watch : watched) {
            if (watch.rejection().isPresent()) watch.client.eventLoop().execute(watch.connection::close);
        }
    }

    private final class Watch extends DelegatingHandler {
        private final ConnectionControl connection;
        private final ClientConnection client;
        private KafkaPrincipal certified = KafkaPrincipal.ANONYMOUS;
        private long notBeforeMs;
        private boolean hasRequests;
        private boolean isAdmitted;

        Watch(ConnectionControl connection, RequestHandler requests) {
            super(requests);
            this.connection = connection;
            this.client = connection.client();
        }

        @Override
        public void handle(ClientRequest request) {
            if (isAdmitted || admit(request)) requests.handle(request);
        }

        private boolean admit(ClientRequest request) {
            // Before the first request, only a certificate can have named the client.
            if (!hasRequests) certified = client.principal();
            hasRequests = true;
            if (!hasCertificate()
                    && ConnectionAuthenticator.precedesAuthentication(
                            request.header().apiKey())) return true;
            notBeforeMs = client.certificateNotBeforeMs();
            if (watched.add(this)) client.onClose(() -> watched.remove(this));
            Optional<String> rejection = rejection();
            rejection.ifPresent(request::close);
            isAdmitted = rejection.isEmpty();
            if (isAdmitted && hasCertificate()) audit(null);
            return isAdmitted;
        }

        private boolean hasCertificate() {
            return !certified.equals(KafkaPrincipal.ANONYMOUS);
        }

        /// The reason for the rejection, which it also logs.
        Optional<String> rejection() {
            boolean isRejected = hasCertificate()
                    ? credentials.revocation(certified.getName()).rejectsCertificate(notBeforeMs)
                    : client.principal().equals(KafkaPrincipal.ANONYMOUS)
                            && client.protocol() == SecurityProtocol.SSL
                            && !authorizer.admitsAnonymous(client.peer());
            if (!isRejected) return Optional.empty();
            String reason = hasCertificate()
                    ? "the client certificate was revoked"
                    : "the client has sent no credentials, and no ACL allows User:ANONYMOUS anything";
            REJECTED.line()
                    .addKeyValue("reason", reason)
                    .addKeyValue("listener", client.listener())
                    .addKeyValue("peer", client.peer().getHostAddress())
                    .addKeyValue("user", certified.getName())
                    .log("authentication failed");
            audit(reason);
            return Optional.of(reason);
        }

        private void audit(@Nullable String failure) {
            authorizer.auditAuthentication(Caller.ofConnection(client), certified.getName(), "TLS", failure);
        }
    }
}

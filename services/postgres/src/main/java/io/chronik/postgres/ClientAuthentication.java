package io.chronik.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.api.authorization.ClientSecurity;
import io.chronik.api.authorization.ScramLogin;
import io.chronik.base.Principals;
import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.http.auth.AnonymousAccess;
import io.chronik.http.auth.UserDirectory;
import io.chronik.http.auth.UserDirectory.User;
import io.chronik.postgres.wire.Body;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.Replies;
import io.chronik.postgres.wire.Replies.Fields;
import io.chronik.postgres.wire.SqlState;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Identifies clients by the rules of the HTTP port. Thread-safe; blocks.
final class ClientAuthentication {
    private static final RateLimitedLogger FAILURES =
            new RateLimitedLogger(LoggerFactory.getLogger(ClientAuthentication.class), Level.WARN);
    private static final String MECHANISM = "SCRAM-SHA-256";
    private static final Duration FAILURE_DELAY = Duration.ofSeconds(1);
    private static final int ATTEMPTS_AT_ONCE = 4;
    private static final int MAX_LOGGED_NAME_LENGTH = 100;

    /// One client's side of the exchange.
    interface Client {
        InetAddress address();

        boolean isEncrypted();

        /// The principal of its certificate, if that identifies it.
        KafkaPrincipal certified();

        long certificateNotBeforeMs();

        Replies replies();

        /// The next authentication message.
        Body receive() throws IOException;
    }

    private interface Check {
        User run() throws UserDirectory.Rejection, IOException;
    }

    private final ClientSecurity security;
    private final AnonymousAccess anonymous;

    /// The semaphores by the hash of the address. A failure keeps its permit during the delay, so more connections give
    /// no more guesses.
    private final List<Semaphore> attempts = Stream.generate(() -> new Semaphore(ATTEMPTS_AT_ONCE, true))
            .limit(61)
            .toList();

    ClientAuthentication(ClientSecurity security, AnonymousAccess anonymous) {
        this.security = security;
        this.anonymous = anonymous;
    }

    /// @throws PgError if the client is rejected
    User authenticate(Client client, String name) throws IOException {
        KafkaPrincipal certified = client.certified();
        if (!certified.equals(KafkaPrincipal.ANONYMOUS) && certified.getName().equals(name))
            return attempt(client, name, "TLS", () -> byCertificate(client));
        // A client always sends a name, so an unsecured cluster ignores it.
        boolean wantsAnonymous = !security.isAuthorizationEnabled() || name.equals(KafkaPrincipal.ANONYMOUS.getName());
        if (wantsAnonymous
                && anonymous.admits(client.address())
                && security.httpUsers().admitsAnonymous(client.address())) return User.ANONYMOUS;
        ScramLogin login = security.scramLogin(name);
        boolean isPrivate = client.isEncrypted() || client.address().isLoopbackAddress();
        return login.needsPlainPassword() && isPrivate ? byPassword(client, name) : byScram(client, name, login);
    }

    private User byCertificate(Client client) throws UserDirectory.Rejection {
        User user = new User(
                client.certified(),
                () -> !security.isCertificateRevoked(client.certified(), client.certificateNotBeforeMs()));
        if (!user.isValid().getAsBoolean()) throw new UserDirectory.Rejection("the client certificate was revoked");
        return user;
    }

    private User byPassword(Client client, String name) throws IOException {
        client.replies().send('R', new Fields().int32(3));
        String password = client.receive().string();
        return attempt(client, name, "PLAIN", () -> security.httpUsers().authenticate(name, password));
    }

    private User byScram(Client client, String name, ScramLogin login) throws IOException {
        client.replies().send('R', new Fields().int32(10).string(MECHANISM).int8(0));
        Body initial = client.receive();
        if (!initial.string().equals(MECHANISM))
            throw PgError.fatal(SqlState.PROTOCOL_VIOLATION, "the only SASL mechanism is " + MECHANISM);
        ScramExchange scram = new ScramExchange(
                login.credential(),
                Body.utf8(initial.value().orElse(new byte[0])),
                UUID.randomUUID().toString());
        client.replies().send('R', new Fields().int32(11).raw(scram.challenge().getBytes(UTF_8)));
        String proof = Body.utf8(client.receive().rest());
        return attempt(client, name, MECHANISM, () -> {
            String signature =
                    scram.verify(proof).orElseThrow(() -> new UserDirectory.Rejection(UserDirectory.WRONG_PASSWORD));
            client.replies().send('R', new Fields().int32(12).raw(signature.getBytes(UTF_8)));
            return new User(Principals.user(name), login.isCurrent());
        });
    }

    private User attempt(Client client, String name, String mechanism, Check check) throws IOException {
        Semaphore permits = attempts.get(Math.floorMod(client.address().hashCode(), attempts.size()));
        try {
            if (!permits.tryAcquire(PostgresConnection.STARTUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
                throw PgError.fatal(
                        SqlState.TOO_MANY_CONNECTIONS, "too many failed attempts to authenticate; try again later");
            try {
                User user = check.run();
                security.httpUsers()
                        .audit(
                                PostgresPort.NAME,
                                client.address(),
                                user.principal().getName(),
                                mechanism,
                                null);
                return user;
            } catch (UserDirectory.Rejection rejection) {
                report(
                        client,
                        name.substring(0, Math.min(name.length(), MAX_LOGGED_NAME_LENGTH)),
                        mechanism,
                        rejection.reason());
                Thread.sleep(FAILURE_DELAY);
                throw PgError.fatal(
                        SqlState.INVALID_PASSWORD,
                        "password authentication failed for user \"" + name + "\": " + rejection.reason());
            } finally {
                permits.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the node is stopping", e);
        }
    }

    private void report(Client client, String name, String mechanism, String reason) {
        FAILURES.line()
                .addKeyValue("listener", PostgresPort.NAME)
                .addKeyValue("peer", client.address().getHostAddress())
                .addKeyValue("user", name)
                .addKeyValue("reason", reason)
                .log("authentication failed");
        security.httpUsers().audit(PostgresPort.NAME, client.address(), name, mechanism, reason);
    }
}

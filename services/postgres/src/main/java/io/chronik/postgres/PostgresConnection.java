package io.chronik.postgres;

import io.chronik.api.authorization.Caller;
import io.chronik.http.auth.UserDirectory.User;
import io.chronik.net.tls.Encryption;
import io.chronik.net.tls.TlsHandshake;
import io.chronik.postgres.session.ClientSession;
import io.chronik.postgres.wire.Body;
import io.chronik.postgres.wire.ClientMessage;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.Replies;
import io.chronik.postgres.wire.Replies.Fields;
import io.chronik.postgres.wire.SqlState;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The life of one connection, on its own virtual thread: encryption, the startup message, authentication, the
/// session.
final class PostgresConnection implements ClientAuthentication.Client {
    /// The timeout for everything before the session.
    static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(PostgresConnection.class);
    private static final int MAX_STARTUP_BYTES = 10_000;
    /// PostgreSQL's own limit, which leaves room for an OAuth token.
    private static final int MAX_PASSWORD_BYTES = 65_535;

    private static final int CANCEL_REQUEST = 1234 << 16 | 5678;
    private static final int SSL_REQUEST = 1234 << 16 | 5679;
    private static final int GSS_REQUEST = 1234 << 16 | 5680;
    private static final Pattern OPTION = Pattern.compile("\\s*(?:-c\\s*|--)([\\w.-]+)=((?:[^\\s\\\\]++|\\\\.)*+)\\s*");

    private final ClientChannel channel;
    private final InetAddress address;
    private final PostgresPort.Shared port;
    private final Replies replies;
    private final long startupDeadlineNs = System.nanoTime() + STARTUP_TIMEOUT.toNanos();
    private boolean isEncrypted;
    private boolean isAuthenticated;
    private long certificateNotBeforeMs;
    private KafkaPrincipal certified = KafkaPrincipal.ANONYMOUS;

    PostgresConnection(ClientChannel channel, InetAddress address, PostgresPort.Shared port) {
        this.channel = channel;
        this.address = address;
        this.port = port;
        this.replies = new Replies(channel);
    }

    void run() {
        try {
            try {
                negotiate();
            } catch (PgError error) {
                replies.error(PgError.fatal(error.state(), String.valueOf(error.getMessage())));
            } catch (RuntimeException | Error bug) {
                String cause = String.valueOf(port.guard().onRequestFailed(bug).getMessage());
                replies.error(PgError.fatal(
                        SqlState.INTERNAL_ERROR, isAuthenticated ? cause : "internal error; see the node's log"));
            }
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("PostgreSQL client disconnected");
        } finally {
            channel.close();
        }
    }

    private void negotiate() throws IOException {
        Set<Integer> seen = new HashSet<>();
        while (true) {
            Body body = ClientMessage.readUntyped(channel, MAX_STARTUP_BYTES, startupTimeLeft());
            int code = body.int32();
            if (!seen.add(code)) throw PgError.fatal(SqlState.PROTOCOL_VIOLATION, "encryption was requested twice");
            if (code == SSL_REQUEST && port.encryption().mode() != Encryption.Mode.NEVER) startTls();
            else if (code == SSL_REQUEST || code == GSS_REQUEST) channel.write(new byte[] {'N'});
            else {
                if (code == CANCEL_REQUEST) port.sessions().cancel(new OpenSessions.Key(body.int32(), body.int32()));
                else serve(parameters(code, body));
                return;
            }
        }
    }

    private void startTls() throws IOException {
        try {
            SSLSession tls = channel.startTls(port.encryption().context(), startupTimeLeft());
            isEncrypted = true;
            certificateNotBeforeMs = TlsHandshake.notBeforeMs(tls);
            if (port.trustsCertificates()) certified = port.encryption().principal(tls, address, PostgresPort.NAME);
        } catch (IOException | RuntimeException e) {
            port.rejections().add(address, String.valueOf(e.getMessage()));
            throw new IOException(e);
        }
    }

    private Map<String, String> parameters(int version, Body body) throws IOException {
        if (version >>> 16 != 3)
            throw PgError.fatal(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "this port speaks version 3 of PostgreSQL's protocol, and the client does not");
        Map<String, String> parameters = new LinkedHashMap<>();
        List<String> extensions = new ArrayList<>();
        for (String name = body.string(); !name.isEmpty(); name = body.string()) {
            String value = body.string();
            if (name.startsWith("_pq_.")) extensions.add(name);
            else if (name.equals("options")) addOptions(value, parameters);
            else parameters.put(name, value);
        }
        if ((version & 0xffff) != 0 || !extensions.isEmpty()) {
            Fields offer = new Fields().int32(3 << 16).int32(extensions.size());
            extensions.forEach(offer::string);
            replies.send('v', offer);
        }
        return parameters;
    }

    private static void addOptions(String options, Map<String, String> parameters) {
        Matcher option = OPTION.matcher(options.strip());
        for (; option.regionStart() < option.regionEnd(); option.region(option.end(), option.regionEnd())) {
            if (!option.lookingAt())
                throw PgError.fatal(SqlState.SYNTAX_ERROR, "malformed options; write them as -c name=value");
            parameters.putIfAbsent(
                    option.group(1).replace('-', '_'), option.group(2).replaceAll("\\\\(.)", "$1"));
        }
    }

    private void serve(Map<String, String> parameters) throws IOException {
        if (lacksTls()) {
            port.rejections().add(address, "the client did not ask for TLS, but this port requires it");
            throw PgError.fatal(
                    SqlState.INVALID_AUTHORIZATION,
                    "this port requires TLS; connect with sslmode=require or verify-full");
        }
        String name = parameters.getOrDefault("user", "");
        if (name.isEmpty()) throw PgError.fatal(SqlState.INVALID_AUTHORIZATION, "the startup message names no user");
        User user = port.authentication().authenticate(this, name);
        isAuthenticated = true;
        Caller caller = new Caller(user.principal(), address, protocol(user), "", PostgresPort.NAME);
        OpenSessions.Key key = port.sessions().newKey();
        ClientSession session = new ClientSession(
                channel,
                replies,
                port.context(),
                new ClientSession.Identity(caller, key.processId(), parameters, () -> revocation(user)));
        port.sessions().add(key, session);
        try {
            replies.send('R', new Fields().int32(0));
            replies.send('K', new Fields().int32(key.processId()).int32(key.secret()));
            session.serve();
        } finally {
            port.sessions().remove(key);
        }
    }

    private SecurityProtocol protocol(User user) {
        if (user.principal().equals(certified)) return isEncrypted ? SecurityProtocol.SSL : SecurityProtocol.PLAINTEXT;
        return isEncrypted ? SecurityProtocol.SASL_SSL : SecurityProtocol.SASL_PLAINTEXT;
    }

    private Optional<String> revocation(User user) {
        if (lacksTls()) return Optional.of("the cluster now requires TLS");
        return user.isValid().getAsBoolean()
                ? Optional.empty()
                : Optional.of(
                        "the user was deleted, or its password has changed, or its credential has expired or was revoked");
    }

    private boolean lacksTls() {
        return !isEncrypted && port.encryption().mode() == Encryption.Mode.REQUIRED;
    }

    private Duration startupTimeLeft() {
        return Duration.ofNanos(startupDeadlineNs - System.nanoTime());
    }

    @Override
    public InetAddress address() {
        return address;
    }

    @Override
    public boolean isEncrypted() {
        return isEncrypted;
    }

    @Override
    public KafkaPrincipal certified() {
        return certified;
    }

    @Override
    public long certificateNotBeforeMs() {
        return certificateNotBeforeMs;
    }

    @Override
    public Replies replies() {
        return replies;
    }

    @Override
    public Body receive() throws IOException {
        replies.flush();
        ClientMessage message = ClientMessage.read(channel, MAX_PASSWORD_BYTES, startupTimeLeft());
        if (message.type() != 'p') throw PgError.fatal(SqlState.PROTOCOL_VIOLATION, "expected a password");
        return message.body();
    }
}

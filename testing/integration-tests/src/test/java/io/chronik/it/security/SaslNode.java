package io.chronik.it.security;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;

/// A node that requires SASL and offers every mechanism, configured as in Kafka's documentation. The user `admin`
/// is in its JAAS configuration, and `alice` in the metadata.
final class SaslNode implements Node, AutoCloseable {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule";
    private static final String BEARER = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";
    private static final String OF_LISTENER = "listener.name.plaintext.";

    private final Path directory = TempDirs.create("chronik-it-sasl");
    private final Tokens tokens = new Tokens();
    private final NodeProcess process;

    /// Logins by SCRAM-SHA-256 count for `maxSessionMs`; 0: for ever.
    SaslNode(long maxSessionMs) throws IOException {
        this(maxSessionMs, _ -> {});
    }

    SaslNode(long maxSessionMs, Consumer<NodeProcess> setUp) throws IOException {
        Path keys = directory.resolve("keys.json");
        tokens.writeKeys(keys);
        process = Nodes.quick(NodeProcess.in(directory))
                .set("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER")
                .set(
                        OF_LISTENER + "plain.sasl.jaas.config",
                        PLAIN + " required username=\"admin\" password=\"admin-secret\" user_admin=\"admin-secret\";")
                .set(OF_LISTENER + "scram-sha-256.connections.max.reauth.ms", Long.toString(maxSessionMs))
                .set("delegation.token.secret.key", "of all nodes")
                .set(OF_LISTENER + "oauthbearer.sasl.jaas.config", BEARER + " required;")
                .set("sasl.oauthbearer.jwks.endpoint.url", keys.toUri().toString())
                .set("sasl.oauthbearer.expected.issuer", Tokens.ISSUER)
                .set("sasl.oauthbearer.expected.audience", Tokens.AUDIENCE);
        setUp.accept(process);
        process.start();
        try (Admin admin = Clients.admin(this, plain("admin", "admin-secret"))) {
            for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512))
                add(admin, mechanism, "alice", "alice-secret");
        }
    }

    static void add(Admin admin, ScramMechanism mechanism, String user, String password) {
        Clients.get(admin.alterUserScramCredentials(List.of(
                        new UserScramCredentialUpsertion(user, new ScramCredentialInfo(mechanism, 4_096), password)))
                .all());
    }

    NodeProcess process() {
        return process;
    }

    Tokens tokens() {
        return tokens;
    }

    @Override
    public int port() {
        return process.port();
    }

    @Override
    public boolean isChronik() {
        return true;
    }

    @Override
    public void close() {
        process.close();
        TempDirs.delete(directory);
    }

    /// Settings of a Java client.
    static Object[] plain(String user, String password) {
        return login("PLAIN", PLAIN, "username=\"" + user + "\" password=\"" + password + "\"");
    }

    static Object[] scram(String mechanism, String user, String password, String more) {
        return login(mechanism, SCRAM, "username=\"" + user + "\" password=\"" + password + "\"" + more);
    }

    /// The token is the next one of [TokenCallbackHandler].
    static Object[] bearer() {
        return login("OAUTHBEARER", BEARER, "");
    }

    private static Object[] login(String mechanism, String module, String options) {
        return new Object[] {
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            mechanism,
            "sasl.jaas.config",
            module + " required " + options + ";",
            "sasl.login.callback.handler.class",
            mechanism.equals("OAUTHBEARER") ? TokenCallbackHandler.class.getName() : null
        };
    }
}

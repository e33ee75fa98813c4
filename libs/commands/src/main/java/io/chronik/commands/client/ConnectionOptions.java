package io.chronik.commands.client;

import io.chronik.base.Lazy;
import io.chronik.protocol.Failure;
import io.chronik.tls.ClientPemKeys;
import io.chronik.tls.InvalidKeysException;
import io.chronik.tls.Pem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The connection options that all client commands share. Combines them with the environment into Kafka client
/// properties.
public final class ConnectionOptions {
    /// The bootstrap address when neither the option nor the environment names one.
    public static final String DEFAULT_BOOTSTRAP = "127.0.0.1:9092";

    private static final String VARIABLE = "CHRONIK_BOOTSTRAP";
    private static final String FILE_VARIABLE = "CHRONIK_COMMAND_CONFIG";
    private static final String BOOTSTRAP_PROPERTY = "bootstrap.servers";
    private static final String CHAIN_PROPERTY = "ssl.keystore.certificate.chain";

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Option(
            names = {"-b", "--bootstrap", "--bootstrap-server", "--brokers"},
            paramLabel = "HOST:PORT[,...]",
            description =
                    "Bootstrap servers (default: $CHRONIK_BOOTSTRAP, the last login's, or " + DEFAULT_BOOTSTRAP + ").")
    private @Nullable String bootstrap;

    @Option(
            names = {"-X", "--client-property"},
            paramLabel = "KEY=VALUE",
            description = "A Kafka client property, such as security.protocol=SSL. Can be repeated.")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Option(
            names = {"--command-config"},
            paramLabel = "FILE",
            description = "A file of Kafka client properties, such as those for TLS and SASL authentication (default:"
                    + " $CHRONIK_COMMAND_CONFIG).")
    private @Nullable Path propertiesFile;

    @Option(
            names = {"--timeout"},
            paramLabel = "SECONDS",
            defaultValue = "15",
            description = "Request timeout in seconds (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds = 15;

    /// The properties file to use, if it exists, when the user names none.
    private @Nullable Path defaultFile;

    /// The properties to use if there is no file at all, and `-X` names no protocol.
    private Map<String, String> fallback = Map.of();
    /// A command may make several clients; one check is enough.
    private volatile boolean protocolChecked;

    private final Lazy<Optional<LoginConnection>> login = new Lazy<>(() -> findLogin(System.getenv()));

    /// Reads client properties from `file`, if it exists, unless the command line or the environment names another
    /// file.
    public void useByDefault(Path file) {
        defaultFile = file;
    }

    /// Uses `client` if neither a file nor `-X` says how to connect.
    public void useWithoutFile(Map<String, String> client) {
        fallback = Map.copyOf(client);
    }

    /// The client's own certificate, if it has one in PEM format.
    public Optional<X509Certificate> certificate() {
        try {
            String chain = withReadableKey(given(System.getenv()).values()).getOrDefault(CHAIN_PROPERTY, "");
            return Pem.certificatesIfAny(chain, CHAIN_PROPERTY).stream().findFirst();
        } catch (InvalidKeysException bad) {
            throw new Failure(String.valueOf(bad.getMessage()), bad);
        }
    }

    public int timeoutMs() {
        return Math.multiplyExact(Math.max(1, timeoutSeconds), 1_000);
    }

    /// An admin client; the caller closes it. Fails at once when nothing listens at any of the addresses.
    public Admin admin() {
        return Admin.create(clientProperties());
    }

    /// The properties for any Kafka client, after checking that some node listens with their `security.protocol`.
    public Map<String, Object> clientProperties() {
        ClientProperties given = given(System.getenv());
        SecurityPropertiesCheck.of(given);
        BootstrapServers nodes = bootstrap(given, System.getenv());
        Map<String, Object> all = defaultProperties();
        Map<String, String> values = withReadableKey(given.values());
        all.putAll(values);
        Optional<LoginConnection> loggedIn = login.get();
        if (loggedIn.isPresent()) {
            all.putAll(loggedIn.get().properties());
            return all;
        }
        all.put(BOOTSTRAP_PROPERTY, String.join(",", addresses(nodes)));
        nodes.requireListener(protocolChecked ? (_, _) -> Optional.empty() : new ProtocolCheck(values)::mismatch);
        protocolChecked = true;
        return all;
    }

    /// The properties for a producer, which leaves the size of records to the topic's limit.
    public Map<String, Object> producerProperties() {
        Map<String, Object> properties = clientProperties();
        int maxRequestBytes = 64 << 20;
        properties.putIfAbsent("max.request.size", maxRequestBytes);
        properties.putIfAbsent("buffer.memory", 2L * maxRequestBytes);
        properties.putIfAbsent("max.block.ms", timeoutMs());
        return properties;
    }

    /// The stored login for the chosen cluster, unless the user has said how to connect. If no cluster is chosen, it is
    /// that of the last login.
    Optional<LoginConnection> findLogin(Map<String, String> environment) {
        ClientProperties given = given(environment);
        if (given.values().keySet().stream().anyMatch(name -> name.matches("(security|sasl|ssl)\\..*")))
            return Optional.empty();
        List<StoredLogin> logins = LoginFiles.of(environment).all();
        if (logins.isEmpty()) return Optional.empty();
        BootstrapServers nodes = bootstrap(given, environment);
        StoredLogin last = logins.getFirst();
        if (!nodes.origin().isEmpty() || last.endpoints().isEmpty())
            return LoginConnection.find(logins, addresses(nodes));
        return Optional.of(LoginConnection.find(List.of(last), LoginFiles.addresses(last.bootstrap()))
                .orElseThrow(
                        () -> new Failure("the cluster of the last login (" + last + ") is not at " + last.bootstrap()
                                + "; choose a cluster with -b HOST:PORT, or run `chronik login` or `chronik logout`")));
    }

    /// What to tell the user if `error` means that the cluster has rejected the stored login.
    public Optional<String> rejectedLogin(Throwable error) {
        boolean isRejected = Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .anyMatch(SaslAuthenticationException.class::isInstance);
        return login.ifBuilt()
                .flatMap(used -> used)
                .filter(_ -> isRejected)
                .map(used -> used.login().ended("has expired or was revoked"));
    }

    private static Map<String, String> withReadableKey(Map<String, String> values) {
        if (!values.getOrDefault("security.protocol", "").endsWith("SSL")) return values;
        try {
            return ClientPemKeys.inline(values);
        } catch (InvalidKeysException bad) {
            throw new Failure(String.valueOf(bad.getMessage()), bad);
        }
    }

    private Map<String, Object> defaultProperties() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("client.id", "chronik-cli");
        all.put("default.api.timeout.ms", timeoutMs());
        all.put("request.timeout.ms", timeoutMs());
        all.put("enable.metrics.push", "false");
        all.put("metric.reporters", "");
        all.put("reconnect.backoff.max.ms", "500");
        return all;
    }

    /// Whether the command connects with TLS.
    public boolean isEncrypted() {
        if (login.get().filter(used -> used.endpoint().isEncrypted()).isPresent()) return true;
        return given(System.getenv())
                .values()
                .getOrDefault("security.protocol", "")
                .endsWith("SSL");
    }

    /// The properties for a plaintext, unauthenticated connection to one node.
    public Map<String, Object> plainProperties(Node node) {
        Map<String, Object> all = defaultProperties();
        all.put(BOOTSTRAP_PROPERTY, address(node));
        return all;
    }

    /// HOST:PORT, an IPv6 address in brackets.
    public static String address(Node node) {
        return Utils.formatAddress(node.host(), node.port());
    }

    /// The properties from the file, overridden by those from `-X`.
    ClientProperties given(Map<String, String> environment) {
        ClientProperties given = new ClientProperties();
        String named = environment.getOrDefault(FILE_VARIABLE, "");
        if (propertiesFile != null) {
            given.readFile(propertiesFile);
        } else if (!named.isBlank()) {
            given.readFile(Path.of(named.strip()));
        } else if (defaultFile != null && Files.exists(defaultFile)) {
            given.readFile(defaultFile);
        } else if (!properties.containsKey("security.protocol")) {
            fallback.forEach((name, value) -> given.put(name, value, "the default"));
        }
        try {
            properties.forEach((name, value) -> given.put(name, value, "-X"));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
        given.resolvePlaceholders(environment);
        return given;
    }

    /// The servers, in order of precedence: `-X`, `-b`, the file of `--command-config`, `CHRONIK_BOOTSTRAP`, any other
    /// properties file, and the default.
    BootstrapServers bootstrap(ClientProperties given, Map<String, String> environment) {
        String property = given.values().get(BOOTSTRAP_PROPERTY);
        String variable = environment.get(VARIABLE);
        if (properties.containsKey(BOOTSTRAP_PROPERTY)) {
            return ofProperty(given, property);
        }
        if (bootstrap != null) {
            return new BootstrapServers("-b", bootstrap);
        }
        if (property != null && (propertiesFile != null || variable == null)) {
            return ofProperty(given, property);
        }
        return variable == null
                ? new BootstrapServers("", DEFAULT_BOOTSTRAP)
                : new BootstrapServers(VARIABLE, variable);
    }

    private static BootstrapServers ofProperty(ClientProperties given, @Nullable String value) {
        return new BootstrapServers(given.place(BOOTSTRAP_PROPERTY) + ": " + BOOTSTRAP_PROPERTY, String.valueOf(value));
    }

    private List<String> addresses(BootstrapServers nodes) {
        try {
            return nodes.addresses();
        } catch (IllegalArgumentException e) {
            if (nodes.origin().startsWith("-")) throw new ParameterException(spec.commandLine(), e.getMessage(), e);
            throw new Failure(String.valueOf(e.getMessage()), e);
        }
    }
}

package io.chronik.links.source;

import io.chronik.host.config.HostPort;
import io.chronik.tls.ClientPemKeys;
import io.chronik.tls.InvalidKeysException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/// The address and client properties of a link's source, validated. Immutable.
///
/// Whoever creates a link chooses these properties, and every node uses them. So only the names in
/// [AcceptedProperties] pass, and none of them names a class, a config provider or a file of the node.
public final class SourceConfig {
    static final String HIDDEN = "[hidden]";

    private static final String BOOTSTRAP = "bootstrap.servers";
    private static final String PROTOCOL = "security.protocol";
    private static final String KEY = "ssl.keystore.key";
    private static final String CHAIN = "ssl.keystore.certificate.chain";
    private static final String TRUSTED = "ssl.truststore.certificates";
    private static final int MAX_ADDRESSES = 100;
    private static final int MAX_CHARACTERS = 512 * 1024;
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._:%-]{1,255}");

    private final List<HostPort> addresses;
    private final SecurityProtocol protocol;
    private final @Nullable SaslCredentials credentials;
    private final SortedMap<String, String> properties;

    private SourceConfig(List<HostPort> addresses, SortedMap<String, String> properties) {
        this.addresses = addresses;
        this.properties = properties;
        this.protocol = protocol(properties);
        if (!usesTls()) rejectUnused("ssl.", usesSasl() ? "SASL_SSL" : "SSL");
        if (!usesSasl()) rejectUnused("sasl.", usesTls() ? "SASL_SSL" : "SASL_PLAINTEXT or SASL_SSL");
        this.credentials = usesSasl() ? SaslCredentials.of(properties) : null;
        if (properties.containsKey(KEY) != properties.containsKey(CHAIN))
            throw new InvalidSourceConfig("a client certificate needs both " + KEY + " and " + CHAIN);
    }

    /// Pure: it resolves no name and opens no connection.
    ///
    /// @param bootstrapServers `HOST:PORT`, or several separated by commas
    /// @throws InvalidSourceConfig if an address or a property is not accepted
    public static SourceConfig of(String bootstrapServers, Map<String, String> properties) {
        List<HostPort> addresses = addresses(bootstrapServers);
        long characters = properties.entrySet().stream()
                .mapToLong(entry ->
                        (long) entry.getKey().length() + entry.getValue().length())
                .sum();
        if (characters > MAX_CHARACTERS)
            throw new InvalidSourceConfig("the source's properties are larger than 512 KiB; keep only the source's"
                    + " CA certificates in the trust store");
        SortedMap<String, String> accepted = new TreeMap<>(properties);
        String named = accepted.remove(BOOTSTRAP);
        if (named != null && !Set.copyOf(addresses(named)).equals(Set.copyOf(addresses)))
            throw new InvalidSourceConfig(
                    BOOTSTRAP + " in the source's properties differs from the link's source address; remove it");
        accepted.forEach(AcceptedProperties::check);
        return new SourceConfig(addresses, accepted);
    }

    /// Whether a link accepts a property of this name.
    public static boolean isAccepted(String name) {
        return name.equals(BOOTSTRAP) || AcceptedProperties.contains(name);
    }

    /// Replaces key stores and trust stores (PEM, PKCS12, JKS) with their contents as PEM text, which every node can
    /// use. It reads the files that `properties` name, so only a client may call it, never a node.
    ///
    /// @throws InvalidSourceConfig if a file cannot be read or decrypted
    public static Map<String, String> inlineKeyFiles(Map<String, String> properties) {
        try {
            return ClientPemKeys.inlineAll(properties);
        } catch (InvalidKeysException invalid) {
            throw new InvalidSourceConfig(String.valueOf(invalid.getMessage()));
        }
    }

    /// The properties of a Kafka client of the source. `clientId` is used unless the link sets `client.id`. Inside
    /// a node, use [SourceAdmin] or [SourceClient] instead.
    public Map<String, Object> clientProperties(String clientId) {
        Map<String, Object> client = new HashMap<>();
        client.put("client.id", clientId);
        client.put("enable.metrics.push", "false");
        client.put("metric.reporters", "");
        // The kernel's automatic sizing is what fills a connection between data centres.
        client.put("receive.buffer.bytes", "-1");
        client.putAll(properties);
        client.put(BOOTSTRAP, bootstrapServers());
        client.put(PROTOCOL, protocol.name);
        client.remove("ssl.keystore.type");
        client.remove("ssl.truststore.type");
        if (properties.containsKey(KEY)) client.put("ssl.keystore.type", "PEM");
        if (properties.containsKey(TRUSTED)) client.put("ssl.truststore.type", "PEM");
        if (credentials != null) credentials.putInto(client);
        return client;
    }

    public String bootstrapServers() {
        return addresses.stream().map(HostPort::toString).collect(Collectors.joining(","));
    }

    public List<HostPort> addresses() {
        return addresses;
    }

    public SecurityProtocol securityProtocol() {
        return protocol;
    }

    /// How the link connects, such as `SASL_SSL, SCRAM-SHA-512 as alice`.
    public String summary() {
        return protocol.name
                + (credentials == null ? "" : ", " + credentials)
                + (properties.containsKey(KEY) ? ", with a client certificate" : "");
    }

    /// The name with which the link logs in, if it uses SASL.
    public Optional<String> user() {
        return Optional.ofNullable(credentials).map(SaslCredentials::user);
    }

    /// Whether whoever listens at the address learns the link's password or token.
    public boolean sendsSecret() {
        return credentials != null && credentials.sendsSecret();
    }

    boolean usesTls() {
        return protocol == SecurityProtocol.SSL || protocol == SecurityProtocol.SASL_SSL;
    }

    boolean usesSasl() {
        return protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL;
    }

    /// Removes the secrets from text that a library or the source has written.
    String withoutSecrets(String text) {
        String safe = text;
        for (Map.Entry<String, String> property : properties.entrySet()) {
            if (!AcceptedProperties.isPublic(property.getKey())) safe = hide(safe, property.getValue());
        }
        return credentials == null ? safe : hide(safe, credentials.secret());
    }

    private static String hide(String text, String secret) {
        return secret.isBlank() ? text : text.replace(secret, HIDDEN);
    }

    private static List<HostPort> addresses(String list) {
        List<HostPort> addresses = new ArrayList<>();
        for (String part : list.split(",", -1)) {
            // The text is not quoted, because `user:password@host` is a common mistake.
            addresses.add(HostPort.parse(part.strip().replaceFirst("^(?i)(SASL_)?(PLAINTEXT|SSL)://", ""))
                    .filter(address -> HOST.matcher(address.host()).matches() && address.port() > 0)
                    .orElseThrow(() -> new InvalidSourceConfig("the source address is not valid; write HOST:PORT,"
                            + " such as kafka-1:9092, and separate several with commas")));
            if (addresses.size() > MAX_ADDRESSES)
                throw new InvalidSourceConfig("the source has more than " + MAX_ADDRESSES + " addresses; name a few");
        }
        return List.copyOf(addresses);
    }

    private static SecurityProtocol protocol(Map<String, String> properties) {
        return SecurityProtocol.valueOf(
                properties.getOrDefault(PROTOCOL, "PLAINTEXT").strip().toUpperCase(Locale.ROOT));
    }

    private void rejectUnused(String prefix, String neededProtocol) {
        for (String name : properties.keySet()) {
            if (name.startsWith(prefix))
                throw new InvalidSourceConfig(name + " has no effect with " + PROTOCOL + "=" + protocol.name + "; set "
                        + PROTOCOL + " to " + neededProtocol + ", or remove " + name);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SourceConfig that
                && addresses.equals(that.addresses)
                && properties.equals(that.properties);
    }

    @Override
    public int hashCode() {
        return addresses.hashCode();
    }

    @Override
    public String toString() {
        return bootstrapServers() + " (" + summary() + ")";
    }
}

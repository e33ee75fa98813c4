package io.chronik.links.source;

import io.chronik.protocol.DidYouMean;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/// The allowlist of a link's client properties. Pure.
final class AcceptedProperties {
    private static final Set<String> PUBLIC = Set.of(
            "client.dns.lookup",
            "client.id",
            "connections.max.idle.ms",
            "default.api.timeout.ms",
            "metadata.max.age.ms",
            "receive.buffer.bytes",
            "reconnect.backoff.max.ms",
            "reconnect.backoff.ms",
            "request.timeout.ms",
            "retry.backoff.max.ms",
            "retry.backoff.ms",
            "sasl.login.callback.handler.class",
            "sasl.login.connect.timeout.ms",
            "sasl.login.read.timeout.ms",
            "sasl.mechanism",
            "sasl.oauthbearer.client.credentials.client.id",
            "sasl.oauthbearer.header.urlencode",
            "sasl.oauthbearer.scope",
            "sasl.oauthbearer.scope.claim.name",
            "sasl.oauthbearer.sub.claim.name",
            "sasl.oauthbearer.token.endpoint.url",
            "sasl.username",
            "security.protocol",
            "send.buffer.bytes",
            "socket.connection.setup.timeout.max.ms",
            "socket.connection.setup.timeout.ms",
            "ssl.cipher.suites",
            "ssl.enabled.protocols",
            "ssl.endpoint.identification.algorithm",
            "ssl.keystore.type",
            "ssl.protocol",
            "ssl.truststore.type");
    private static final Set<String> HIDDEN = Set.of(
            "sasl.jaas.config",
            "sasl.oauthbearer.client.credentials.client.secret",
            "sasl.password",
            "ssl.key.password",
            "ssl.keystore.certificate.chain",
            "ssl.keystore.key",
            "ssl.truststore.certificates");
    /// The properties that name a file, and those that take its content.
    private static final Map<String, String> INLINE = Map.of(
            "ssl.keystore.location", "ssl.keystore.key and ssl.keystore.certificate.chain",
            "ssl.keystore.password", "ssl.keystore.key and ssl.keystore.certificate.chain",
            "ssl.truststore.location", "ssl.truststore.certificates",
            "ssl.truststore.password", "ssl.truststore.certificates");

    private static final Pattern NAME = Pattern.compile("(?=.{1,80}$)(acks|retries|[a-z]+([._-][a-z]+)+)");
    private static final Map<String, ConfigDef.ConfigKey> KAFKA_KEYS =
            AdminClientConfig.configDef().configKeys();

    private AcceptedProperties() {}

    static boolean contains(String name) {
        return PUBLIC.contains(name) || HIDDEN.contains(name);
    }

    static boolean isPublic(String name) {
        return PUBLIC.contains(name);
    }

    /// A broken line in a properties file can turn a password into a name.
    static String printable(String name) {
        return NAME.matcher(name).matches() && (name.contains(".") || name.equals("acks") || name.equals("retries"))
                ? name
                : SourceConfig.HIDDEN;
    }

    /// @throws InvalidSourceConfig unless a link accepts this property with this value
    static void check(String name, String value) {
        if (!contains(name)) throw new InvalidSourceConfig(whyNot(name));
        if (name.endsWith("store.type") && !value.strip().equalsIgnoreCase("PEM"))
            throw new InvalidSourceConfig(name + " must be PEM, because a link stores its keys as text");
        if (name.equals("client.dns.lookup") && !value.strip().equals("use_all_dns_ips"))
            throw new InvalidSourceConfig(name + " must be use_all_dns_ips; the other mode exists for Kerberos");
        ConfigDef.ConfigKey key = KAFKA_KEYS.get(name);
        // Parsing a class name would load the class. SaslCredentials compares it as text.
        if (key == null || key.type == ConfigDef.Type.CLASS || key.type == ConfigDef.Type.PASSWORD) return;
        try {
            Object parsed = ConfigDef.parseType(name, value, key.type);
            if (key.validator != null) key.validator.ensureValid(name, parsed);
            if (name.endsWith("timeout.ms") && parsed instanceof Number number && number.longValue() <= 0)
                throw new InvalidSourceConfig(name + " must be greater than 0");
        } catch (ConfigException invalid) {
            throw new InvalidSourceConfig(name + " has an invalid value; it must be "
                    + (key.validator == null ? "of type " + key.type : "in " + key.validator));
        }
    }

    private static String whyNot(String name) {
        if (!printable(name).equals(name))
            return "one of the source's properties has an invalid name, which is not shown because it may be part of"
                    + " a password; check that each line is NAME=VALUE, and that continued lines end with \\";
        if (INLINE.containsKey(name))
            return name + " is not accepted, because a link does not read files on the nodes; pass the properties to"
                    + " `chronik link create`, which reads the file, or put its PEM text into " + INLINE.get(name);
        if (name.startsWith("config.providers") || name.endsWith(".class") || name.endsWith(".classes"))
            return name + " is not accepted, because a link does not load classes or config providers; remove it";
        Set<String> all = new TreeSet<>(PUBLIC);
        all.addAll(HIDDEN);
        String suggestion = DidYouMean.among(all, name);
        return name + " is not a property of a link's source" + (suggestion.isEmpty() ? "; remove it" : suggestion);
    }
}

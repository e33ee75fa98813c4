package io.chronik.host.config.sasl;

import io.chronik.host.config.NodeSettings;
import io.chronik.host.config.sasl.SaslConfig.Bearer;
import io.chronik.metadata.config.ListValue;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// Parses the SASL configuration of one listener, and rejects what could only fail later.
public final class SaslConfigParser {
    static final String PLAIN = "PLAIN";
    static final String BEARER = "OAUTHBEARER";
    private static final List<String> SCRAM = List.of("SCRAM-SHA-256", "SCRAM-SHA-512");
    private static final List<String> ALL = List.of(PLAIN, SCRAM.getFirst(), SCRAM.getLast(), BEARER);
    private static final String MECHANISMS = "sasl.enabled.mechanisms";
    private static final String KEYS = "sasl.oauthbearer.jwks.endpoint.url";
    /// Kafka 4 reads no key set from a URL that this system property does not list.
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private final NodeSettings settings;
    private final String listener;
    private final Properties system;
    private final List<String> problems;
    private final List<String> notices;

    /// `settings` are all of the node's; `system` are the JVM's system properties.
    SaslConfigParser(
            NodeSettings settings, String listener, Properties system, List<String> problems, List<String> notices) {
        this.settings = settings.ofListener(listener);
        this.listener = listener;
        this.system = system;
        this.problems = problems;
        this.notices = notices;
    }

    /// The config for a PLAINTEXT listener once the cluster is secured: authentication is optional there, and the JAAS
    /// file does not apply.
    public static SaslConfig offered(NodeSettings settings, String listener) {
        return read(settings, listener, true, new ArrayList<>());
    }

    /// Parses the settings only; [SaslListeners] adds the JAAS file. The result is meaningless if problems were
    /// added.
    public static SaslConfig read(NodeSettings settings, String listener, boolean encrypted, List<String> problems) {
        return new SaslConfigParser(settings, listener, System.getProperties(), problems, new ArrayList<>())
                .read(encrypted, JaasFile.NONE);
    }

    SaslConfig read(boolean encrypted, JaasFile file) {
        List<String> mechanisms = mechanisms(settings, encrypted);
        mechanisms.forEach(this::check);
        ListenerJaas jaas = new ListenerJaas(settings, listener, system, problems, notices);
        jaas.read(mechanisms, file);
        if (settings.isSet(MECHANISMS)
                && mechanisms.contains(PLAIN)
                && jaas.plainUsers().isEmpty())
            notices.add("PLAIN on listener " + listener + " has no user_NAME option in a JAAS configuration, so it"
                    + " accepts only the users of `chronik security user set`");
        Map<String, Long> maxSessionMs = new HashMap<>();
        for (String mechanism : mechanisms) {
            long maxMs = of(mechanism).longNumber("connections.max.reauth.ms");
            if (maxMs > 0) maxSessionMs.put(mechanism, maxMs);
        }
        return new SaslConfig(
                mechanisms,
                maxSessionMs,
                jaas.plainUsers(),
                settings.number("sasl.server.max.receive.size"),
                settings.number("connection.failed.authentication.delay.ms"),
                mechanisms.contains(BEARER) ? bearer(of(BEARER), jaas.jwksTls()) : null);
    }

    private NodeSettings of(String mechanism) {
        return settings.under(mechanism.toLowerCase(Locale.ROOT) + ".");
    }

    /// On an `encrypted` listener, secrets can be sent safely, so PLAIN is enabled by default, and with single sign-on
    /// also OAUTHBEARER.
    public static List<String> mechanisms(NodeSettings ofListener, boolean encrypted) {
        List<String> named = ofListener.isSet(MECHANISMS) ? ofListener.list(MECHANISMS) : List.of();
        if (!named.isEmpty()) return named.stream().distinct().toList();
        if (encrypted && OidcConfig.isEnabled(ofListener)) return ALL;
        return encrypted ? List.of(PLAIN, SCRAM.getFirst(), SCRAM.getLast()) : SCRAM;
    }

    private void check(String mechanism) {
        if (mechanism.equals("GSSAPI"))
            problems.add(MECHANISMS + ": Chronik has no Kerberos (GSSAPI); use " + String.join(", ", ALL));
        else if (!ALL.contains(mechanism))
            problems.add(MECHANISMS + ": " + mechanism + " is not one of " + String.join(", ", ALL));
    }

    /// Whether `sasl.oauthbearer.*` applies. Single sign-on neither needs those settings, nor switches them on.
    static boolean hasOwnTokens(NodeSettings ofMechanism) {
        return ofMechanism.list(MECHANISMS).contains(BEARER)
                && !(OidcConfig.isEnabled(ofMechanism)
                        && ofMechanism.text(KEYS).orElse("").isEmpty());
    }

    private @Nullable Bearer bearer(NodeSettings own, Map<String, String> tls) {
        if (!hasOwnTokens(own)) return null;
        URI keys = keys(own.text(KEYS).orElse(""));
        String issuer = own.text("sasl.oauthbearer.expected.issuer").orElse("");
        List<String> audience = own.list("sasl.oauthbearer.expected.audience");
        if (issuer.isEmpty() && !own.flag("sasl.oauthbearer.allow.unverified.issuer"))
            problems.add("OAUTHBEARER needs sasl.oauthbearer.expected.issuer; set it to the iss claim of your"
                    + " identity provider's tokens");
        if (audience.isEmpty() && !own.flag("sasl.oauthbearer.allow.unverified.audience"))
            problems.add("OAUTHBEARER needs sasl.oauthbearer.expected.audience; set it to the aud claim of the"
                    + " tokens issued for this cluster");
        if (keys == null) return null;
        boolean https = "https".equalsIgnoreCase(keys.getScheme());
        if (!https && !tls.isEmpty())
            notices.add("the ssl.* options of OAUTHBEARER on listener " + listener + " are ignored: " + KEYS
                    + " does not begin with https://");
        return new Bearer(
                keys,
                https ? tls : Map.of(),
                issuer.isEmpty() ? null : issuer,
                audience,
                own.text("sasl.oauthbearer.sub.claim.name").orElse("sub"),
                own.text("sasl.oauthbearer.scope.claim.name").orElse("scope"),
                1_000L * own.number("sasl.oauthbearer.clock.skew.seconds"),
                own.longNumber("sasl.oauthbearer.jwks.endpoint.refresh.ms"),
                own.longNumber("sasl.oauthbearer.jwks.endpoint.retry.backoff.ms"),
                own.longNumber("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms"));
    }

    private @Nullable URI keys(String text) {
        URI keys = address(text);
        if (keys == null) {
            problems.add("OAUTHBEARER needs " + KEYS + ": the issuer's keys, as https://... or file:///...; unsecured"
                    + " tokens are not accepted");
            return null;
        }
        String allowed = system.getProperty(ALLOWED_URLS);
        boolean listed = allowed != null && ListValue.elements(allowed).contains(text);
        boolean exposed = "http".equalsIgnoreCase(keys.getScheme())
                && !List.of("127.0.0.1", "localhost", "[::1]").contains(String.valueOf(keys.getHost()));
        if (allowed != null && !listed)
            problems.add(KEYS + " is not in the system property " + ALLOWED_URLS + "; add it there");
        else if (exposed && !listed)
            problems.add(KEYS + " uses http://, so anyone on the network could replace the keys; use https://, or"
                    + " allow the URL as for Kafka, with -D" + ALLOWED_URLS + "=URL in KAFKA_OPTS");
        return keys;
    }

    private static @Nullable URI address(String text) {
        try {
            URI keys = URI.create(text);
            boolean usable = switch (String.valueOf(keys.getScheme()).toLowerCase(Locale.ROOT)) {
                case "file" -> keys.getPath() != null && keys.getAuthority() == null;
                case "https", "http" -> keys.getAuthority() != null;
                default -> false;
            };
            return usable ? keys : null;
        } catch (IllegalArgumentException notAnAddress) {
            return null;
        }
    }
}

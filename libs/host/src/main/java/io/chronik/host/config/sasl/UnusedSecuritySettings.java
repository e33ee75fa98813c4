package io.chronik.host.config.sasl;

import io.chronik.host.config.HttpConfig;
import io.chronik.host.config.Listener;
import io.chronik.host.config.ListenerSettingName;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds the `ssl.*` and `sasl.*` settings that Chronik supports, but that apply to none of this node's listeners. An
/// operator who set one believes in a protection that is not there.
final class UnusedSecuritySettings {
    private static final String HTTP = "http";
    private static final String OIDC = "chronik.oidc.";
    private static final String CLIENT_AUTH = "ssl.client.auth";
    private static final Pattern KEY_FILES =
            Pattern.compile("ssl\\.(keystore|truststore)\\..+|ssl\\.key\\.password|chronik\\.ssl\\..+");
    private static final Pattern TOKEN_CHECKS =
            Pattern.compile("sasl\\.oauthbearer\\.(allow|clock|expected|jwks|scope\\.claim|sub\\.claim)\\..+");
    private static final Pattern OF_SECURITY = Pattern.compile("(chronik\\.)?(ssl|sasl)\\..+");

    private final NodeSettings settings;
    /// The protocol of every listener, by its name in lower case.
    private final Map<String, String> protocols = new HashMap<>();
    private final List<String> clients = new ArrayList<>();
    private final String internal;

    private UnusedSecuritySettings(NodeConfig config) {
        settings = config.settings();
        internal = config.listeners().internal().name().toLowerCase(Locale.ROOT);
        if (config.listeners().http() != null) protocols.put(HTTP, config.httpIsEncrypted() ? "SSL" : "PLAINTEXT");
        if (config.listeners().registry() != null)
            protocols.put(HTTP, HttpConfig.isRegistryHttps(settings) ? "SSL" : "PLAINTEXT");
        protocols.put(internal, config.listeners().internal().securityProtocol());
        for (Listener listener : config.listeners().clients()) {
            clients.add(listener.name().toLowerCase(Locale.ROOT));
            protocols.put(clients.getLast(), listener.securityProtocol());
        }
    }

    /// A line for the log about each.
    static List<String> of(NodeConfig config) {
        List<String> names = config.settings().set().keySet().stream()
                .filter(name -> name.contains("ssl.") || name.contains("sasl.") || name.startsWith(OIDC))
                .toList();
        if (names.isEmpty()) return new ArrayList<>();
        UnusedSecuritySettings unused = new UnusedSecuritySettings(config);
        List<String> notices = new ArrayList<>();
        for (String name : names) {
            Optional<ListenerSettingName> prefixed = ListenerSettingName.of(name);
            (prefixed.isPresent() ? unused.ofOneListener(name, prefixed.get()) : unused.ofAllListeners(name))
                    .ifPresent(reason -> notices.add(name + " is ignored" + reason));
        }
        return notices;
    }

    private Optional<String> ofAllListeners(String name) {
        if (name.startsWith(OIDC) && !OidcConfig.isEnabled(settings)) return because(OidcConfig.ISSUER + " is not set");
        if (name.equals("sasl.jaas.config"))
            return because("as in Kafka, it needs a listener and a mechanism: listener.name.NAME.plain." + name);
        boolean asksForCertificates = name.equals(CLIENT_AUTH) && !value(name).equals("none");
        if (KEY_FILES.matcher(name).matches() || asksForCertificates) {
            if (protocols.keySet().stream().noneMatch(this::hasKeyFiles))
                return because("no listener uses SSL or SASL_SSL");
        }
        if (asksForCertificates) return clientAuthOnSasl();
        if (name.equals("sasl.enabled.mechanisms") && clients.stream().noneMatch(this::requiresSasl))
            return Optional.of(" until `chronik security init` has run: no listener uses SASL_PLAINTEXT or SASL_SSL");
        if (TOKEN_CHECKS.matcher(name).matches()
                && clients.stream().noneMatch(listener -> offers(listener, SaslConfigParser.BEARER)))
            return because("OAUTHBEARER is not in sasl.enabled.mechanisms");
        if (TOKEN_CHECKS.matcher(name).matches() && clients.stream().noneMatch(this::hasOwnTokens)) return onlyOidc();
        return Optional.empty();
    }

    private Optional<String> clientAuthOnSasl() {
        return clients.stream()
                .filter(listener -> protocol(listener).equals("SASL_SSL"))
                .map(listener -> "listener.name." + listener + "." + CLIENT_AUTH)
                .filter(own -> !settings.set().containsKey(own))
                .findFirst()
                .map(own ->
                        " on SASL_SSL listeners, as in Kafka: set " + own + " to ask for client certificates there");
    }

    private Optional<String> ofOneListener(String name, ListenerSettingName parts) {
        String listener = parts.listener();
        String base = parts.base();
        // The loader reports settings of listeners that do not exist.
        if (!OF_SECURITY.matcher(base).matches() || !protocols.containsKey(listener)) return Optional.empty();
        if (base.startsWith("sasl.")) return ofSasl(parts);
        if (!parts.mechanism().isEmpty()) return because("TLS settings take no mechanism in their name");
        if (KEY_FILES.matcher(base).matches() && !hasKeyFiles(listener))
            return because("the listener's protocol is " + protocol(listener));
        if (!base.equals(CLIENT_AUTH)) return Optional.empty();
        if (listener.equals(internal) && !value(name).equals("required"))
            return because("nodes always authenticate each other with certificates");
        if (!hasKeyFiles(listener) && !value(name).equals("none"))
            return Optional.of(
                    " until `chronik security init` has run: the listener's protocol is " + protocol(listener));
        return Optional.empty();
    }

    private Optional<String> ofSasl(ListenerSettingName parts) {
        String listener = parts.listener();
        if (!clients.contains(listener) || protocol(listener).equals("SSL"))
            return because("the listener does not use SASL");
        String named = parts.mechanism().toUpperCase(Locale.ROOT);
        boolean ofTokens = parts.base().startsWith("sasl.oauthbearer.");
        if (ofTokens && !named.isEmpty() && !named.equals(SaslConfigParser.BEARER))
            return because("it belongs to OAUTHBEARER");
        String mechanism = ofTokens ? SaslConfigParser.BEARER : named;
        if (!mechanism.isEmpty() && !offers(listener, mechanism))
            return because(mechanism + " is not in the listener's sasl.enabled.mechanisms");
        if (ofTokens && !hasOwnTokens(listener)) return onlyOidc();
        return requiresSasl(listener)
                ? Optional.empty()
                : Optional.of(" until `chronik security init` has run: the listener's protocol is PLAINTEXT");
    }

    private boolean hasOwnTokens(String listener) {
        return SaslConfigParser.hasOwnTokens(settings.ofListener(listener).under("oauthbearer."));
    }

    private static Optional<String> onlyOidc() {
        return because("only chronik.oidc.* applies to tokens, unless OAUTHBEARER is in sasl.enabled.mechanisms and"
                + " sasl.oauthbearer.jwks.endpoint.url is set");
    }

    private boolean hasKeyFiles(String listener) {
        return protocol(listener).endsWith("SSL");
    }

    private boolean requiresSasl(String listener) {
        return protocol(listener).startsWith("SASL_");
    }

    private boolean offers(String listener, String mechanism) {
        String protocol = protocol(listener);
        return !protocol.equals("SSL")
                && SaslConfigParser.mechanisms(settings.ofListener(listener), !protocol.equals("SASL_PLAINTEXT"))
                        .contains(mechanism);
    }

    private String protocol(String listener) {
        return protocols.getOrDefault(listener, "");
    }

    private String value(String name) {
        return settings.set().getOrDefault(name, "").strip();
    }

    private static Optional<String> because(String reason) {
        return Optional.of(": " + reason);
    }
}

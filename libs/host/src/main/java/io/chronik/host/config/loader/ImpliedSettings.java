package io.chronik.host.config.loader;

import io.chronik.host.config.validation.ZooKeeperConfigValidator;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigResource;

/// Fills in what Kafka, an older Kafka or a container image would derive from other settings. Each step is logged, and
/// none replaces a listener or timeout that was set.
///
/// @param settings all that were set, by name; changed in place
record ImpliedSettings(Map<String, RawSetting> settings, List<String> notices) {
    private static final String LISTENERS = "listeners";
    private static final String ADVERTISED = "advertised.listeners";
    private static final String ADVERTISED_VARIABLE = "KAFKA_ADVERTISED_LISTENERS";
    /// The host of an address: a name, an IPv6 address in brackets, or placeholders.
    private static final Pattern HOST = Pattern.compile("://(?:\\[[^]]*]|\\$\\{[^}]*}|[^:,])*+:");

    private static final Pattern PLAINTEXT_PORT = Pattern.compile("(?:^|[, ])PLAINTEXT://[^,]*:(\\d+)");
    private static final List<String> OLDER_AUTHORIZERS =
            List.of("kafka.security.authorizer.AclAuthorizer", "kafka.security.auth.SimpleAclAuthorizer");
    private static final int KAFKAS_SESSION_MS = 9_000;

    void addAll(Map<String, String> environment, KafkaConfigCatalog catalog) {
        listenersOfTheAdvertisedVariable();
        listenersOfKafka2(environment);
        authorizer();
        sessionTimeout(catalog);
    }

    /// Derives the listeners as the images apache/kafka and confluentinc/cp-kafka do.
    private void listenersOfTheAdvertisedVariable() {
        if (get(LISTENERS).isPresent()) return;
        get(ADVERTISED)
                .filter(advertised -> advertised.origin().equals(ADVERTISED_VARIABLE))
                .ifPresent(advertised ->
                        imply(LISTENERS, HOST.matcher(advertised.value()).replaceAll("://:"), advertised));
    }

    /// Before Kafka 3.0, four settings described one plaintext listener.
    private void listenersOfKafka2(Map<String, String> environment) {
        // Alone, KAFKA_PORT is where an application finds its broker, or a URL that Kubernetes has set.
        boolean ofABroker = get("advertised.host.name")
                .or(() -> get(ZooKeeperConfigValidator.CONNECT))
                .isPresent();
        for (String name : ofABroker ? List.of("port", "advertised.port") : List.<String>of()) {
            String variable = name.equals("port") ? "KAFKA_PORT" : "KAFKA_ADVERTISED_PORT";
            String value = environment.getOrDefault(variable, "");
            if (value.matches("\\d+")) settings.put(name, new RawSetting(name, value, variable));
        }
        Optional<RawSetting> bound = get("host.name").or(() -> get("port"));
        Optional<RawSetting> told = get("advertised.host.name").or(() -> get("advertised.port"));
        if (get(LISTENERS).isEmpty() && bound.or(() -> told).isPresent())
            imply(
                    LISTENERS,
                    plaintext("host.name", "port", "9092"),
                    bound.or(() -> told).orElseThrow());
        Matcher port =
                PLAINTEXT_PORT.matcher(get(LISTENERS).map(RawSetting::value).orElse(""));
        if (get(ADVERTISED).isEmpty() && told.isPresent() && port.find())
            imply(ADVERTISED, plaintext("advertised.host.name", "advertised.port", port.group(1)), told.get());
    }

    /// Takes the two settings out, since they are not ignored.
    private String plaintext(String hostSetting, String portSetting, String defaultPort) {
        String host = get(hostSetting).map(setting -> setting.value().strip()).orElse("");
        String port = get(portSetting).map(setting -> setting.value().strip()).orElse(defaultPort);
        settings.remove(hostSetting);
        settings.remove(portSetting);
        return "PLAINTEXT://" + (host.matches("[\\p{XDigit}:]*:.*") ? "[" + host + "]" : host) + ":" + port;
    }

    /// The authorizers that kept ACLs in ZooKeeper made the same decisions.
    private void authorizer() {
        get("authorizer.class.name")
                .filter(older -> OLDER_AUTHORIZERS.contains(older.value().strip()))
                .ifPresent(
                        older -> imply(older.name(), "org.apache.kafka.metadata.authorizer.StandardAuthorizer", older));
    }

    /// A heartbeat interval that fits Kafka's default session timeout may not fit Chronik's shorter one.
    private void sessionTimeout(KafkaConfigCatalog catalog) {
        String session = "broker.session.timeout.ms";
        RawSetting heartbeat = settings.get("broker.heartbeat.interval.ms");
        if (settings.containsKey(session)
                || heartbeat == null
                || !heartbeat.value().matches("\\d{1,8}")) return;
        int leastMs = 2 * Integer.parseInt(heartbeat.value());
        String usual =
                catalog.find(ConfigResource.Type.BROKER, session).orElseThrow().defaultValue();
        if (usual != null && leastMs > Integer.parseInt(usual))
            imply(session, String.valueOf(Math.max(KAFKAS_SESSION_MS, leastMs)), heartbeat);
    }

    private Optional<RawSetting> get(String name) {
        return Optional.ofNullable(settings.get(name))
                .filter(setting -> !setting.value().isBlank());
    }

    private void imply(String name, String value, RawSetting source) {
        settings.put(name, new RawSetting(name, value, source.origin()));
        notices.add("Using " + name + "=" + value + ", derived from " + source.name() + " (" + source.origin() + ")");
    }
}

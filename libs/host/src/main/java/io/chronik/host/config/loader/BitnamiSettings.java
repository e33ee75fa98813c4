package io.chronik.host.config.loader;

import io.chronik.metadata.config.ListValue;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Translates the security variables of Bitnami's image into Kafka's settings, where those are not set. Ignoring
/// the variables would either admit clients without a certificate or admit nobody.
///
/// @param settings all settings that were set, by name; changed in place
record BitnamiSettings(Map<String, RawSetting> settings, List<String> notices) {
    private static final Pattern CLIENT_AUTH = Pattern.compile("KAFKA_TLS_(?:(\\w+)_)?CLIENT_AUTH");
    private static final String USERS = "client.users";
    private static final String PASSWORDS = "client.passwords";

    void translate(List<String> problems) {
        for (RawSetting variable : List.copyOf(settings.values())) {
            Matcher clientAuth = CLIENT_AUTH.matcher(variable.origin());
            if (!clientAuth.matches() || !variable.value().matches("required|requested|none")) continue;
            String prefix = clientAuth.group(1) == null ? "" : prefix(clientAuth.group(1));
            rename(variable.name(), prefix + "ssl.client.auth");
        }
        rename("certificate.password", "ssl.keystore.password", "ssl.key.password", "ssl.truststore.password");
        rename("tls.truststore.file", "ssl.truststore.location");
        users(problems);
    }

    private void rename(String name, String... kafkaNames) {
        RawSetting variable = settings.remove(name);
        if (variable == null) return;
        for (String kafkaName : kafkaNames) set(kafkaName, variable.value(), variable);
    }

    private void users(List<String> problems) {
        RawSetting users = settings.get(USERS);
        RawSetting passwords = settings.get(PASSWORDS);
        List<String> listeners = saslListeners();
        if (users == null || passwords == null || listeners.isEmpty()) return;
        settings.remove(USERS);
        settings.remove(PASSWORDS);
        String[] names = users.value().strip().split("[,; ]+", -1);
        String[] secrets = passwords.value().strip().split("[,; ]+", -1);
        if (names.length != secrets.length) {
            problems.add(users.origin() + " has " + names.length + " entries and " + passwords.origin() + " has "
                    + secrets.length + "; give one password for each user");
            return;
        }
        StringBuilder jaas = new StringBuilder("org.apache.kafka.common.security.plain.PlainLoginModule required");
        for (int i = 0; i < names.length; i++)
            jaas.append(' ').append(quoted("user_" + names[i])).append('=').append(quoted(secrets[i]));
        for (String listener : listeners) set(prefix(listener) + "plain.sasl.jaas.config", jaas + ";", users);
        if (!settings.containsKey("sasl.enabled.mechanisms"))
            set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512", users);
        notices.add("The users of " + users.origin() + " authenticate with PLAIN only; for SCRAM, create them with"
                + " `chronik security user set`");
    }

    private List<String> saslListeners() {
        RawSetting map = settings.get("listener.security.protocol.map");
        List<String> protocols =
                ListValue.elements(map == null ? "" : map.value().toLowerCase(Locale.ROOT));
        return ListenerScope.of(settings).clients().stream()
                .filter(listener -> protocols.stream()
                        .filter(pair -> pair.startsWith(listener + ":"))
                        .map(pair -> pair.substring(listener.length() + 1).strip())
                        .findFirst()
                        .orElse(listener)
                        .startsWith("sasl_"))
                .toList();
    }

    private void set(String name, String value, RawSetting variable) {
        RawSetting before = settings.putIfAbsent(name, new RawSetting(name, value, variable.origin()));
        notices.add(variable.origin() + (before == null ? " sets " : " does not override ") + name);
    }

    private static String prefix(String listener) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}

package io.chronik.host.config.loader;

import io.chronik.host.config.ListenerSettingName;
import io.chronik.metadata.config.ListValue;
import io.chronik.metadata.config.Treatment;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds `listener.name.NAME.*` settings that nothing reads, because of the listener or the mechanism that they name.
/// Names are in lower case.
record ListenerScope(Set<String> clients, String internal) {
    private static final String PREFIX = "listener.name.";
    private static final String HTTP = "http";

    static ListenerScope of(Map<String, RawSetting> settings) {
        List<String> controllers = elements(settings, "controller.listener.names", "controller");
        Set<String> clients = new LinkedHashSet<>();
        for (String listener : elements(settings, "listeners", "plaintext://"))
            clients.add(listener.replaceFirst("://.*", ""));
        String internal = controllers.stream()
                .filter(clients::contains)
                .findFirst()
                .orElse(controllers.isEmpty() ? "controller" : controllers.getFirst());
        controllers.forEach(clients::remove);
        return new ListenerScope(clients, internal);
    }

    private static List<String> elements(Map<String, RawSetting> settings, String name, String otherwise) {
        RawSetting setting = settings.get(name);
        return ListValue.elements(setting == null ? otherwise : setting.value().toLowerCase(Locale.ROOT));
    }

    /// Empty when `treatment` applies.
    Optional<String> whyUnused(RawSetting setting, ListenerSettingName name, Treatment treatment) {
        Optional<String> misspelt = withLostUnderscores(setting.name(), name.listener());
        if (misspelt.isPresent()) return misspelt;
        if (!(treatment instanceof Treatment.Honoured)) return Optional.empty();
        boolean ofClients = clients.contains(name.listener());
        if (!ofClients && !name.listener().equals(internal) && !name.listener().equals(HTTP))
            return Optional.of("this node has no listener named " + name.listener() + "; its listeners are "
                    + String.join(", ", clients) + " and " + internal);
        if (!ofClients && !name.base().matches("(chronik\\.)?ssl\\..*"))
            return Optional.of("it applies only to client listeners");
        if (!name.base().startsWith("max.connection")) return Optional.empty();
        return name.mechanism().isEmpty()
                ? Optional.empty()
                : Optional.of("it applies to a whole listener; write " + PREFIX + name.listener() + "." + name.base());
    }

    /// `KAFKA_LISTENER_NAME_SASL_SSL_...` is a setting of the listener `sasl`, in Kafka's images too.
    private Optional<String> withLostUnderscores(String setting, String written) {
        for (String listener : clients) {
            String dotted = PREFIX + listener.replaceAll("[-_]", ".") + ".";
            if (listener.equals(written) || !setting.startsWith(dotted)) continue;
            String rest = setting.substring(dotted.length());
            if (clients.contains(written) && !rest.matches("(ssl|sasl|plain|scram|oauthbearer|max)[.-].*")) continue;
            String variable = (PREFIX + listener + "." + rest)
                    .replace("_", "__")
                    .replace("-", "___")
                    .replace('.', '_');
            return Optional.of("as in Kafka, it does not name the listener " + listener + "; write " + PREFIX + listener
                    + "." + rest + ", as a variable KAFKA_" + variable.toUpperCase(Locale.ROOT));
        }
        return Optional.empty();
    }
}

package io.chronik.server.config.loader;

import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.Treatment;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;

/// Tells variables that are meant for a node from those that applications have for their clients: both begin with
/// `KAFKA_`, and a shell may have either when a node is started.
final class NodeVariableFilter {
    private NodeVariableFilter() {}

    /// What clients have too is meant for the node when it has an effect there. That loses no protection: a listener
    /// that asks for TLS or SASL is refused by itself, and without one these settings do nothing in Kafka either.
    static boolean isMeant(RawSetting variable, KafkaConfigCatalog catalog) {
        String name = SettingValidator.keptName(variable.name());
        Treatment treatment =
                catalog.treatment(ConfigResource.Type.BROKER, name).orElse(null);
        if (treatment == null) return isNamedLikeOne(name, catalog);
        // Producers call no compression so, nodes don't.
        if (name.equals("compression.type") && variable.value().strip().equals("none")) return false;
        // A node's has a listener and a mechanism in its name.
        if (name.equals("sasl.jaas.config")) return false;
        return treatment instanceof Treatment.Honoured || !ForeignSettings.isOfClients(name);
    }

    /// A name that no node has, and that is still no client's either.
    private static boolean isNamedLikeOne(String name, KafkaConfigCatalog catalog) {
        if (name.equals("host.name")) return false; // More likely where an application finds its broker.
        if (name.startsWith("chronik.") || SettingValidator.isRemembered(name)) return true;
        return names(catalog).stream().anyMatch(known -> NameSuggestion.isSlip(name, known))
                && !ForeignSettings.isOfClients(name);
    }

    /// For a variable that is not meant for nodes as it is written.
    static String suggestion(String name, KafkaConfigCatalog catalog) {
        Treatment treatment =
                catalog.treatment(ConfigResource.Type.BROKER, name).orElse(null);
        if (treatment instanceof Treatment.Rejected(String advice))
            return " (if it is meant for the node: " + advice + ")";
        if (treatment instanceof Treatment.Ignored(String reason) && !reason.isEmpty())
            return " (" + reason.replaceFirst("\\.$", "") + ")";
        if (ForeignSettings.isOfClients(name)) return "";
        return catalog.find(ConfigResource.Type.TOPIC, name)
                .flatMap(ofTopics -> ofTopics.synonyms().stream().findFirst())
                .or(() -> NameSuggestion.closest(name, names(catalog), 2))
                .map(closest -> " (did you mean " + closest + "?)")
                .orElse("");
    }

    private static List<String> names(KafkaConfigCatalog catalog) {
        return catalog.keys(ConfigResource.Type.BROKER).stream()
                .map(ConfigKey::name)
                .toList();
    }
}

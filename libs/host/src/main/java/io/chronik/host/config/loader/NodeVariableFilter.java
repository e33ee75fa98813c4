package io.chronik.host.config.loader;

import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.Treatment;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;

/// Distinguishes variables that configure a node from those that applications use for their Kafka clients. Both
/// start with `KAFKA_`, and the shell that starts a node may have either.
final class NodeVariableFilter {
    private NodeVariableFilter() {}

    /// A name that clients also have is taken as a node setting only if it has an effect on a node. This loses no
    /// protection: a listener that needs a missing TLS or SASL setting is rejected anyway, and without such a
    /// listener these settings do nothing in Kafka either.
    static boolean isMeant(RawSetting variable, KafkaConfigCatalog catalog) {
        String name = SettingValidator.keptName(variable.name());
        Treatment treatment =
                catalog.treatment(ConfigResource.Type.BROKER, name).orElse(null);
        if (treatment == null) return isNamedLikeOne(name, catalog);
        // Only producers call it "none". Brokers say "uncompressed".
        if (name.equals("compression.type") && variable.value().strip().equals("none")) return false;
        // On a broker, this setting has a listener and a mechanism in its name.
        if (name.equals("sasl.jaas.config")) return false;
        return treatment instanceof Treatment.Honoured || !ForeignSettings.isOfClients(name);
    }

    /// Whether an unknown name looks like a node setting and not like a client property.
    private static boolean isNamedLikeOne(String name, KafkaConfigCatalog catalog) {
        if (name.equals("host.name")) return false; // More likely an application's broker address.
        if (name.startsWith("chronik.") || SettingValidator.isRemembered(name)) return true;
        return names(catalog).stream().anyMatch(known -> NameSuggestion.isSlip(name, known))
                && !ForeignSettings.isOfClients(name);
    }

    /// A hint for the log about a variable that was not taken as a node setting.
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

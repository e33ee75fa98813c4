package io.chronik.metadata.controller.configs;

import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.ListValue;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigResource;

/// The checks that the controller applies to every config value.
public final class ConfigValueCheck {
    private ConfigValueCheck() {}

    /// Why the value is invalid (INVALID_CONFIG), in Kafka's words.
    public static Optional<String> problem(ConfigCatalog catalog, ConfigResource.Type type, String name, String value) {
        if (value.length() > Short.MAX_VALUE) {
            return Optional.of("The configuration value cannot be added because it exceeds the maximum value size of "
                    + Short.MAX_VALUE + " bytes.");
        }
        return catalog.problem(type, name, value).or(() -> throttledReplicasProblem(name, value));
    }

    /// Nodes parse this list as partition numbers and node ids, and an entry that overflows would stop each of
    /// them.
    private static Optional<String> throttledReplicasProblem(String name, String value) {
        if (!name.endsWith(".replication.throttled.replicas")) return Optional.empty();
        for (String element : ListValue.elements(value)) {
            for (String number : element.equals("*") ? new String[0] : element.split(":", 2)) {
                if (!isInt(number)) {
                    return Optional.of(
                            "Invalid value for " + name + ": " + number + " is not a partition number or node id");
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isInt(String number) {
        try {
            Integer.parseInt(number);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}

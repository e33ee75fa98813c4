package io.chronik.server.config.validation;

import io.chronik.groups.coordinator.GroupSettings;
import io.chronik.server.config.NodeSettings;
import java.util.List;
import org.apache.kafka.common.KafkaException;

/// Kafka's group coordinator has rules of its own, and is built only after the node has joined its cluster. This asks
/// it beforehand.
public final class CoordinatorConfigValidator {
    private CoordinatorConfigValidator() {}

    public static void check(NodeSettings settings, List<String> problems) {
        List<String> set = settings.set().keySet().stream()
                .filter(name -> name.startsWith("group.") || name.startsWith("offset"))
                .toList();
        if (set.isEmpty()) return;
        try {
            var _ = GroupSettings.of(settings.set());
        } catch (KafkaException | IllegalArgumentException e) {
            problems.add("the group coordinator rejects a setting: " + e.getMessage() + "; correct or remove it, among "
                    + String.join(", ", set));
        }
    }
}

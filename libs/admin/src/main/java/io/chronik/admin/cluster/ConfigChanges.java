package io.chronik.admin.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;

/// Builds the operations of IncrementalAlterConfigs.
public final class ConfigChanges {
    private ConfigChanges() {}

    /// An absent value restores the default.
    public static List<AlterConfigOp> of(Map<String, Optional<String>> values) {
        return values.entrySet().stream()
                .map(each -> new AlterConfigOp(
                        new ConfigEntry(each.getKey(), each.getValue().orElse("")),
                        each.getValue().isPresent() ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE))
                .toList();
    }

    /// The effects, for a dry run. It leaves out the values, which may be secret.
    ///
    /// @param owner such as "the topic orders"
    public static List<String> effects(Map<String, Optional<String>> values, String owner) {
        return values.entrySet().stream()
                .map(each -> (each.getValue().isPresent() ? "set " : "reset ") + each.getKey() + " of " + owner)
                .toList();
    }
}

package io.chronik.metadata.controller.configs;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.config.SchemaValidationConfig;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/// The controller's check of a topic's [schema validation settings][SchemaValidationConfig] as a whole.
public final class SchemaValidationCheck {
    private SchemaValidationCheck() {}

    /// `before` and `after` are the topic's own configs, whose single values are valid.
    ///
    /// @throws InvalidConfigurationException if the settings contradict each other, or the cluster could still
    ///     roll back to a release that ignores them
    public static void check(ClusterImage image, Map<String, String> before, Map<String, String> after) {
        if (after.isEmpty()) return;
        Optional<String> problem = SchemaValidationConfig.problem(after);
        if (problem.isPresent()) throw new InvalidConfigurationException(problem.get());
        if (!SchemaValidationConfig.isEnabled(after) || SchemaValidationConfig.isEnabled(before)) return;
        if (MetadataVersions.finalized(image) < MetadataVersions.SCHEMA_REGISTRY) {
            throw new InvalidConfigurationException(
                    MetadataVersions.notFinalized(image, MetadataVersions.SCHEMA_REGISTRY, "Schema validation"));
        }
    }
}

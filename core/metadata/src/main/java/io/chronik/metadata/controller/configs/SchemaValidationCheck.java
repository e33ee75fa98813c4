package io.chronik.metadata.controller.configs;

import io.chronik.base.SchemaBinding;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.config.SchemaValidationConfig;
import java.util.List;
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
        checkBinding(image, after);
        if (!SchemaValidationConfig.isEnabled(after) || SchemaValidationConfig.isEnabled(before)) return;
        if (MetadataVersions.finalized(image) < MetadataVersions.SCHEMA_REGISTRY) {
            throw new InvalidConfigurationException(
                    MetadataVersions.notFinalized(image, MetadataVersions.SCHEMA_REGISTRY, "Schema validation"));
        }
    }

    /// Whether every node knows [SchemaBinding#BASE_NAME] and [SchemaBinding#RESTORED_CONTEXTS].
    public static boolean allowsBaseName(ClusterImage image) {
        return MetadataVersions.finalized(image) >= MetadataVersions.SUBJECT_BASES;
    }

    /// @throws InvalidConfigurationException if the configs have one of those, and must not have it yet
    public static void checkBinding(ClusterImage image, Map<String, String> configs) {
        for (String name : List.of(SchemaBinding.BASE_NAME, SchemaBinding.RESTORED_CONTEXTS)) {
            if (configs.containsKey(name) && !allowsBaseName(image))
                throw new InvalidConfigurationException(
                        MetadataVersions.notFinalized(image, MetadataVersions.SUBJECT_BASES, name));
        }
    }
}

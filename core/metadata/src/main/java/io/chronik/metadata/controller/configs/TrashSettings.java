package io.chronik.metadata.controller.configs;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/// The settings of the trash and of deletion protection.
public final class TrashSettings {
    /// A cluster-wide node setting.
    public static final String RETENTION_MS = "chronik.trash.retention.ms";
    /// A node setting.
    public static final String MIN_FREE_BYTES = "chronik.trash.min.free.bytes";
    /// A topic setting.
    public static final String PROTECTION = "chronik.deletion.protection";

    private TrashSettings() {}

    /// How long a topic that is deleted now stays in the trash. 0 if the trash is switched off, or the cluster's
    /// metadata version does not have one.
    public static long retentionMs(ClusterImage image, ControllerSettings settings, ConfigCatalog catalog) {
        if (MetadataVersions.finalized(image) < MetadataVersions.TRASH) return 0;
        return settings.effective(catalog, image)
                .nodeValue(RETENTION_MS)
                .map(value -> Long.parseLong(value.strip()))
                .orElse(0L);
    }

    public static boolean isProtected(ClusterImage image, String topic) {
        String value = image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .get(PROTECTION);
        return value != null && Boolean.parseBoolean(value.strip());
    }

    /// Keeps these settings out of the metadata while an older release may read it, which would ignore them.
    ///
    /// @throws InvalidConfigurationException if `names` has one, and the upgrade is not finalized
    public static void checkSupported(ClusterImage image, Set<String> names) {
        if (MetadataVersions.finalized(image) >= MetadataVersions.TRASH) return;
        for (String name : List.of(PROTECTION, RETENTION_MS, MIN_FREE_BYTES)) {
            if (!names.contains(name)) continue;
            throw new InvalidConfigurationException(MetadataVersions.notFinalized(image, MetadataVersions.TRASH, name));
        }
    }
}

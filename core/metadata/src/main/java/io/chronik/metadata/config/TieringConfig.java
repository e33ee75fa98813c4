package io.chronik.metadata.config;

import java.util.List;
import java.util.Map;

/// The names of the settings of tiered storage (KIP-405, KIP-950, KIP-1241).
public final class TieringConfig {
    /// A static node setting.
    public static final String STORAGE_URL = "chronik.storage.url";

    public static final String ENABLE = "remote.storage.enable";
    public static final String LOCAL_RETENTION_MS = "local.retention.ms";
    public static final String LOCAL_RETENTION_BYTES = "local.retention.bytes";
    public static final String COPY_DISABLE = "remote.log.copy.disable";
    public static final String DELETE_ON_DISABLE = "remote.log.delete.on.disable";
    public static final String COPY_LAG_MS = "remote.copy.lag.ms";
    public static final String COPY_LAG_BYTES = "remote.copy.lag.bytes";

    /// This is not a setting of tiered storage, but a table needs the same store.
    public static final String ICEBERG_ENABLE = "chronik.iceberg.enable";

    public static final List<String> TOPIC_SETTINGS = List.of(
            ENABLE,
            LOCAL_RETENTION_MS,
            LOCAL_RETENTION_BYTES,
            COPY_DISABLE,
            DELETE_ON_DISABLE,
            COPY_LAG_MS,
            COPY_LAG_BYTES);

    private TieringConfig() {}

    /// `own` are a topic's own configs. No node setting makes a topic tiered.
    public static boolean isEnabled(Map<String, String> own) {
        return isTrue(own, ENABLE);
    }

    public static boolean isTrue(Map<String, String> own, String name) {
        return Boolean.parseBoolean(own.getOrDefault(name, "").strip());
    }
}

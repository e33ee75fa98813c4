package io.chronik.tiers.backup;

import io.chronik.server.config.NodeSettings;
import io.chronik.tiers.backup.point.BackupKey;
import java.nio.file.Path;
import java.util.Optional;

/// The `chronik.backup.*` settings of a node.
public record BackupSettings(boolean enabled, long intervalMs, Optional<Path> keyFile, long retentionMs) {
    public static final String ENABLE = "chronik.backup.enable";
    public static final String INTERVAL = "chronik.backup.interval.ms";
    public static final String KEY_FILE = "chronik.backup.key.file";
    public static final String RETENTION = "chronik.backup.retention.ms";

    public static BackupSettings of(NodeSettings settings) {
        return new BackupSettings(
                settings.flag(ENABLE),
                settings.longNumber(INTERVAL),
                settings.text(KEY_FILE).filter(path -> !path.isBlank()).map(Path::of),
                settings.longNumber(RETENTION));
    }

    /// Reads the file every time, so that the key can be replaced without a restart.
    Optional<BackupKey> key() {
        return keyFile.map(BackupKey::read);
    }
}

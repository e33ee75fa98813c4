package io.chronik.tiers.backup;

import io.chronik.host.config.NodeSettings;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.backup.point.BackupKey;
import io.chronik.tiers.store.StoreSettings;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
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

    /// Adds a message for each problem. It reads the key file.
    public static void check(NodeSettings settings, List<String> problems) {
        if (settings.flag(ENABLE)
                && settings.text(StoreSettings.URL)
                        .filter(url -> !url.isBlank())
                        .isEmpty()) {
            problems.add(ENABLE + "=true needs " + StoreSettings.URL + ", the object store that holds the backup");
        }
        try {
            var _ = of(settings).key();
        } catch (BackupFailure | InvalidPathException e) {
            problems.add(KEY_FILE + ": " + e.getMessage());
        }
    }

    /// Reads the file every time, so that the key can be replaced without a restart.
    Optional<BackupKey> key() {
        return keyFile.map(BackupKey::read);
    }
}

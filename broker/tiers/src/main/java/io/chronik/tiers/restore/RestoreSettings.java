package io.chronik.tiers.restore;

import io.chronik.host.config.NodeSettings;
import io.chronik.objectstore.open.ObjectStores;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/// The settings of `chronik start --restore`.
///
/// @param url normalized; empty if the node is not asked to restore
/// @param timeMs the newest backup point at or before this time is restored
public record RestoreSettings(
        String url, long timeMs, boolean allowsUnsecured, boolean allowsMissingKey, Optional<Path> keyFile) {
    public static final String URL = "chronik.restore.url";
    public static final String TIME = "chronik.restore.time";
    static final String ALLOW_UNSECURED = "chronik.restore.allow.unsecured";
    static final String ALLOW_MISSING_KEY = "chronik.restore.allow.missing.key";
    static final String KEY_FILE = "chronik.backup.key.file";

    public static void check(NodeSettings settings, List<String> problems) {
        try {
            of(settings);
        } catch (IllegalArgumentException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
    }

    /// @throws IllegalArgumentException with a message that names the setting
    static RestoreSettings of(NodeSettings settings) {
        Optional<String> url = text(settings, URL);
        if (url.isEmpty() && text(settings, TIME).isPresent())
            throw new IllegalArgumentException(TIME + " needs " + URL + " (--restore)");
        return new RestoreSettings(
                url.map(RestoreSettings::normalized).orElse(""),
                text(settings, TIME).map(RestoreSettings::timeMs).orElse(Long.MAX_VALUE),
                settings.flag(ALLOW_UNSECURED),
                settings.flag(ALLOW_MISSING_KEY),
                text(settings, KEY_FILE).map(Path::of));
    }

    private static Optional<String> text(NodeSettings settings, String name) {
        return settings.text(name).map(String::strip).filter(text -> !text.isEmpty());
    }

    private static String normalized(String url) {
        try {
            return ObjectStores.normalize(url);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(URL + " (--restore): " + e.getMessage(), e);
        }
    }

    private static long timeMs(String text) {
        try {
            return OffsetDateTime.parse(text).toInstant().toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new IllegalArgumentException(TIME + " must be a time such as 2026-11-23T10:00:00Z, not " + text, e);
        }
    }
}

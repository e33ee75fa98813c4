package io.chronik.metadata.share;

import java.util.Map;
import java.util.Optional;

/// Reads the delay settings of a share group. They have no defaults in a node's settings.
public final class DelaySettings {
    public static final String DEFAULT_HEADER = "chronik.due";

    private DelaySettings() {}

    /// The header of the due time. Empty if the group has no delays.
    public static Optional<String> dueHeader(Map<String, String> groupConfigs) {
        return Boolean.parseBoolean(groupConfigs
                        .getOrDefault("chronik.share.delay.enable", "")
                        .strip())
                ? Optional.of(groupConfigs
                        .getOrDefault("chronik.share.delay.header", DEFAULT_HEADER)
                        .strip())
                : Optional.empty();
    }
}

package io.chronik.log.config;

import java.util.Locale;

/// The ways in which a group commit becomes durable (`docs/design/log.md`).
public enum SyncRoute {
    /// One write to the commit journal.
    JOURNAL,
    /// A write to the commit journal that may begin before earlier ones have ended.
    OVERLAPPED,
    /// An fsync of each segment file.
    SEGMENTS,
    /// One `syncfs` for all segment files.
    SYNCFS;

    /// The name, as in `chronik.commit.route` and in metrics.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package io.chronik.admin.link;

import java.util.Locale;

/// The state of a link or of one of its topics. A link itself never fails.
public enum LinkState {
    MIRRORING,
    PAUSED,
    FAILED,
    PROMOTING,
    PROMOTED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

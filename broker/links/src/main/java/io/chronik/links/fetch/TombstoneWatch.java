package io.chronik.links.fetch;

import java.util.function.BooleanSupplier;

/// Decides when a mirror partition is compared with its source, to find a key whose tombstone the source has removed
/// before it was copied (`docs/design/links.md`). Pure, and owned by the link's thread.
final class TombstoneWatch {
    private boolean isCatchingUp;

    /// Whether a comparison must pass before a response is copied: before the first gap that may have held a tombstone,
    /// and after the last.
    boolean needsComparison(boolean hasGap, BooleanSupplier lagsNearRetention) {
        return isCatchingUp ? !lagsNearRetention.getAsBoolean() : hasGap && lagsNearRetention.getAsBoolean();
    }

    /// The comparison has found no difference.
    void onEqual() {
        isCatchingUp = !isCatchingUp;
    }
}

package io.chronik.links.offsets;

import io.chronik.metadata.link.CopiedOffset;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/// Decides whether a group's offset for one partition is copied from the source. Pure.
public enum OffsetCopy {
    COMMIT,
    /// Both sides agree, so the offset here may be replaced when the source's changes.
    IN_SYNC,
    /// The offset here may be this cluster's own.
    KEEP;

    /// How a group has been used in this cluster.
    public enum Usage {
        NEVER,
        /// It has had members, and has none now. It gets only offsets that it lacks, as it does after a fail-back.
        EARLIER,
        NOW
    }

    /// Whether a group goes on here where it stopped at the source, or has already done so.
    public static boolean continues(long target, @Nullable OffsetAndMetadata local, Usage usage) {
        if (local == null) return false;
        boolean hasConsumed = usage != Usage.NEVER || local.leaderEpoch().isPresent();
        return hasConsumed ? local.offset() >= target : local.offset() == target;
    }

    /// @param target the source's offset, but not beyond the end of what is mirrored
    /// @param local the offset here, if there is one
    /// @param last null if the link does not remember copying it
    /// @param isPromoted whether applications are expected to use the topic here
    static OffsetCopy decide(
            long target,
            @Nullable OffsetAndMetadata local,
            @Nullable CopiedOffset last,
            Usage usage,
            boolean isPromoted) {
        if (usage == Usage.NOW) return KEEP;
        if (local == null) return isPromoted ? KEEP : COMMIT;
        // Consumers commit with a leader epoch, and a link never does.
        if (local.leaderEpoch().isPresent()) return KEEP;
        boolean isUntouched = isCopy(local, last, usage);
        if (usage == Usage.EARLIER && !isUntouched) return KEEP;
        if (local.offset() == target) return IN_SYNC;
        if (last != null) return isUntouched ? COMMIT : KEEP;
        // It may be a copy that the link has forgotten. Keeping one that is ahead would skip records.
        return isPromoted ? KEEP : COMMIT;
    }

    /// Whether the offset here is the one that the link has copied.
    public static boolean isCopy(@Nullable OffsetAndMetadata local, @Nullable CopiedOffset last, Usage usage) {
        return local != null
                && last != null
                && usage != Usage.NOW
                && local.leaderEpoch().isEmpty()
                && last.matches(local.offset(), usage == Usage.EARLIER);
    }
}

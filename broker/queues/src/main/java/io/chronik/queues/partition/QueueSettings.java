package io.chronik.queues.partition;

import io.chronik.base.Backoff;
import io.chronik.queues.partition.scan.DueForms;

/// The settings of a share group, as they apply to one topic.
///
/// @param maxRecordLocks the size of the window
/// @param deadLetters whether the group has a dead-letter topic
/// @param backoff the wait before a record is delivered again; off if its first delay is 0
public record QueueSettings(
        long lockDurationMs,
        int deliveryCountLimit,
        int maxRecordLocks,
        Window window,
        boolean renewEnabled,
        boolean deadLetters,
        Backoff backoff,
        Delay delay,
        boolean keyOrder,
        Limits limits) {
    public static final QueueSettings DEFAULTS = new QueueSettings(
            30_000, 5, 2_000, Window.RECORDS, true, false, Backoff.OFF, Delay.OFF, false, Limits.DEFAULTS);

    private static final long LONGEST_BACKOFF_MS = Long.MAX_VALUE / 4;

    /// What `maxRecordLocks` limits.
    public enum Window {
        /// The records that are available, acquired, backing off or archiving.
        RECORDS,
        /// The span from the start offset to the last record that was read, as in Kafka.
        OFFSETS
    }

    /// Whether the keys or due times of records matter.
    boolean readsRecords() {
        return keyOrder || delay.enabled();
    }

    /// The wait after the delivery `deliveryCount`. Jitter, which is a function of `seed`, adds up to a fifth, but the
    /// wait never exceeds the back-off's maximum.
    public long backoffMs(int deliveryCount, long seed) {
        long maxMs = Math.min(backoff.maxMs(), LONGEST_BACKOFF_MS);
        long waitMs = Math.min(backoff.afterFailures(deliveryCount - 1), maxMs);
        long hash = (seed * 31 + deliveryCount) * 0x9e3779b97f4a7c15L;
        return Math.min(waitMs + Math.floorMod(hash ^ (hash >>> 32), waitMs / 5 + 1), maxMs);
    }

    /// @param header the record header that holds the due time
    /// @param retentionMs the topic's `retention.ms`; negative if unlimited
    /// @param isLimited whether a longer delay is invalid, and not only reported
    public record Delay(boolean enabled, String header, long retentionMs, boolean isLimited, DueForms forms) {
        public static final Delay OFF = new Delay(false, "chronik.due", -1, true, DueForms.STRICT);

        /// The longest valid delay; negative if unlimited.
        public long maxMs() {
            return isLimited ? retentionMs : -1;
        }

        /// A doubtful due time makes a dead letter. Without a dead-letter topic it is believed, or its record would be
        /// delivered early.
        ///
        /// @param isUpgraded whether every possible leader reads the common notations
        public static Delay of(String header, long retentionMs, boolean deadLetters, boolean isUpgraded) {
            DueForms forms = deadLetters ? DueForms.COMMON : DueForms.COMMON_AND_SECONDS;
            return new Delay(true, header, retentionMs, deadLetters, isUpgraded ? forms : DueForms.STRICT);
        }
    }

    /// Bounds on the records that wait outside the window. At a bound, the partition reads no further.
    ///
    /// @param parkedRecords delayed records, and records behind an earlier one of their key; at most 16 bytes each
    /// @param delayedKeys with order per key, the keys whose next record is not due
    /// @param storesKeys whether every possible leader reads a state that has the keys of waiting records
    public record Limits(int parkedRecords, int delayedKeys, boolean storesKeys) {
        public static final Limits DEFAULTS = new Limits(4_000_000, 100_000, true);

        /// What a snapshot needs for a key's delayed record and for its backlog.
        private static final int KEY_BYTES = 36;

        /// What it needs for the records in the window.
        private static final int WINDOW_BYTES = 512 * 1024;

        private static final int MIN_DELAYED_KEYS = 1_000;

        /// The defaults, or less if a snapshot of the state could otherwise exceed `maxBytes`.
        public static Limits forSnapshotsOf(int maxBytes, boolean storesKeys) {
            int keys = Math.clamp((maxBytes - WINDOW_BYTES) / KEY_BYTES, MIN_DELAYED_KEYS, DEFAULTS.delayedKeys);
            return new Limits(DEFAULTS.parkedRecords, keys, storesKeys);
        }
    }
}

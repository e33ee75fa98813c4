package io.chronik.log.config;

import org.apache.kafka.common.record.TimestampType;

/// The topic configs that a log uses, with Kafka's names and units: `segment.bytes` is `segment().bytes()`. As in
/// Kafka, -1 means unlimited where the config allows it.
public record LogSettings(
        SegmentSettings segment,
        RetentionSettings retention,
        CompactionSettings compaction,
        MessageSettings message,
        CompressionSettings compression,
        Durability durability,
        TieringSettings tiering) {

    /// `segment.*` and `index.interval.bytes`: when a segment is rolled, and how densely it is indexed.
    public record SegmentSettings(int bytes, int indexBytes, int indexIntervalBytes, long ms, long jitterMs) {}

    /// `retention.*`. Enabled when `cleanup.policy` includes `delete`.
    public record RetentionSettings(boolean enabled, long ms, long bytes) {}

    /// `min.compaction.lag.ms` and related configs. Enabled when `cleanup.policy` includes `compact`.
    /// `deleteRetentionMs` is how long tombstones are kept.
    public record CompactionSettings(
            boolean enabled, long minLagMs, long maxLagMs, double minDirtyRatio, long deleteRetentionMs) {}

    /// `message.*` and `max.message.bytes`: what a client may send.
    public record MessageSettings(
            int maxBytes,
            int maxDecompressedBytes,
            TimestampType timestampType,
            long timestampBeforeMaxMs,
            long timestampAfterMaxMs,
            boolean takesDeadLetters) {
        /// The limit is as much as the largest request that can change a coordinator's state.
        private static final int OWN_BATCH_BYTES = 16 << 20;

        /// The largest batch that the node may write for itself. A limit that is meant for clients must not keep it
        /// from ending, expiring or repairing the state that it has accepted.
        public int maxOwnBytes() {
            return Math.max(maxBytes, OWN_BATCH_BYTES);
        }

        public boolean stampsAppendTime() {
            return timestampType == TimestampType.LOG_APPEND_TIME;
        }

        public MessageSettings withMaxBytes(int changed) {
            return new MessageSettings(
                    changed,
                    maxDecompressedBytes,
                    timestampType,
                    timestampBeforeMaxMs,
                    timestampAfterMaxMs,
                    takesDeadLetters);
        }
    }

    /// `compression.*`
    public record CompressionSettings(String type, int gzipLevel, int lz4Level, int zstdLevel) {}

    /// `remote.storage.enable` and `local.retention.*`, with -2 replaced by the total retention.
    public record TieringSettings(boolean enabled, long localMs, long localBytes) {
        public static final TieringSettings OFF = new TieringSettings(false, -1, -1);
    }

    /// `chronik.durability`: when an append is considered durable.
    public enum Durability {
        FSYNC,
        PAGE_CACHE
    }

    private static final long HOUR_MS = 60L * 60 * 1000;
    private static final long WEEK_MS = 7 * 24 * HOUR_MS;

    /// Kafka 4.4's defaults.
    public static LogSettings defaults() {
        return new LogSettings(
                new SegmentSettings(1 << 30, 10 << 20, 4096, WEEK_MS, 0),
                new RetentionSettings(true, WEEK_MS, -1),
                new CompactionSettings(false, 0, Long.MAX_VALUE, 0.5, 24 * HOUR_MS),
                new MessageSettings(
                        1_048_588, 2_147_483_639, TimestampType.CREATE_TIME, Long.MAX_VALUE, HOUR_MS, false),
                new CompressionSettings("producer", -1, 9, 3),
                Durability.FSYNC,
                TieringSettings.OFF);
    }

    /// Settings without retention or time-based rolling, for a log whose owner decides what to delete.
    public static LogSettings keepingAll(int segmentBytes) {
        LogSettings d = defaults();
        return d.withSegment(new SegmentSettings(
                        segmentBytes, d.segment.indexBytes, d.segment.indexIntervalBytes, Long.MAX_VALUE, 0))
                .withRetention(new RetentionSettings(true, -1, -1))
                .withMessage(d.message.withMaxBytes(Integer.MAX_VALUE));
    }

    public LogSettings withSegment(SegmentSettings changed) {
        return new LogSettings(changed, retention, compaction, message, compression, durability, tiering);
    }

    public LogSettings withRetention(RetentionSettings changed) {
        return new LogSettings(segment, changed, compaction, message, compression, durability, tiering);
    }

    public LogSettings withCompaction(CompactionSettings changed) {
        return new LogSettings(segment, retention, changed, message, compression, durability, tiering);
    }

    public LogSettings withMessage(MessageSettings changed) {
        return new LogSettings(segment, retention, compaction, changed, compression, durability, tiering);
    }

    public LogSettings withCompression(CompressionSettings changed) {
        return new LogSettings(segment, retention, compaction, message, changed, durability, tiering);
    }

    public LogSettings withDurability(Durability changed) {
        return new LogSettings(segment, retention, compaction, message, compression, changed, tiering);
    }

    public LogSettings withTiering(TieringSettings changed) {
        return new LogSettings(segment, retention, compaction, message, compression, durability, changed);
    }
}

package io.chronik.log;

import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.CompactionSettings;
import io.chronik.log.config.LogSettings.CompressionSettings;
import io.chronik.log.config.LogSettings.MessageSettings;
import io.chronik.log.config.LogSettings.RetentionSettings;
import io.chronik.log.config.LogSettings.SegmentSettings;
import org.apache.kafka.common.record.TimestampType;

/// Kafka's defaults, but for what the method says.
public final class TestSettings {
    private static final LogSettings DEFAULTS = LogSettings.defaults();

    private TestSettings() {}

    /// With an index that has something in it.
    public static LogSettings segmentBytes(int bytes) {
        SegmentSettings segment = DEFAULTS.segment();
        return DEFAULTS.withSegment(
                new SegmentSettings(bytes, segment.indexBytes(), 200, segment.ms(), segment.jitterMs()));
    }

    public static LogSettings compacted(int segmentBytes) {
        RetentionSettings retention = DEFAULTS.retention();
        CompactionSettings compaction = DEFAULTS.compaction();
        return segmentBytes(segmentBytes)
                .withRetention(new RetentionSettings(false, retention.ms(), retention.bytes()))
                .withCompaction(new CompactionSettings(
                        true,
                        compaction.minLagMs(),
                        compaction.maxLagMs(),
                        compaction.minDirtyRatio(),
                        compaction.deleteRetentionMs()));
    }

    /// `compression.type`, with each codec's default level.
    public static LogSettings compression(String type) {
        CompressionSettings codecs = DEFAULTS.compression();
        return DEFAULTS.withCompression(
                new CompressionSettings(type, codecs.gzipLevel(), codecs.lz4Level(), codecs.zstdLevel()));
    }

    public static LogSettings logAppendTime(String compressionType) {
        MessageSettings message = DEFAULTS.message();
        return compression(compressionType)
                .withMessage(new MessageSettings(
                        message.maxBytes(),
                        message.maxDecompressedBytes(),
                        TimestampType.LOG_APPEND_TIME,
                        message.timestampBeforeMaxMs(),
                        message.timestampAfterMaxMs(),
                        false));
    }
}

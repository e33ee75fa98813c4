package io.chronik.log.epoch;

import org.apache.kafka.common.record.internal.RecordBatch;

/// A leader epoch and the offset at which it ends (exclusive).
public record EpochEnd(int epoch, long endOffset) {
    public static final EpochEnd UNDEFINED = new EpochEnd(RecordBatch.NO_PARTITION_LEADER_EPOCH, -1);
}

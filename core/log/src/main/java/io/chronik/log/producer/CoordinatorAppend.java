package io.chronik.log.producer;

import io.chronik.base.Invariant;
import io.chronik.log.batch.AppendDecision;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.config.LogSettings;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Checks the batches that a coordinator on this node appends. Unlike a client, it may append several v2 batches at
/// once, they may exceed `max.message.bytes` and `segment.bytes`, and their records are not validated individually.
public final class CoordinatorAppend {
    private CoordinatorAppend() {}

    public static AppendDecision decide(
            ByteBuffer records, LogSettings settings, ProducerStates producers, long nowMs) {
        if (!records.hasRemaining()) return rejected(new Rejected(Errors.INVALID_RECORD, "no record batch"));
        boolean stampsAppendTime = settings.message().stampsAppendTime();
        for (int at = records.position(); at < records.limit(); at += (int) BatchHeader.sizeBytes(records, at)) {
            Invariant.check(BatchHeader.isWhole(records, at), "not a whole v2 batch");
            long size = BatchHeader.sizeBytes(records, at);
            if (size > settings.message().maxOwnBytes()) {
                return rejected(new Rejected(
                        Errors.MESSAGE_TOO_LARGE,
                        "a batch of " + size + " bytes is too large; raise the topic's max.message.bytes above that"));
            }
            Optional<Rejected> outside = producers.checkTransaction(records, at);
            if (outside.isPresent()) return rejected(outside.get());
            if (stampsAppendTime) BatchHeader.stamp(records, at, true, nowMs);
        }
        return new AppendDecision.Write(records, stampsAppendTime ? nowMs : RecordBatch.NO_TIMESTAMP, null);
    }

    private static AppendDecision rejected(Rejected why) {
        return new AppendDecision.Skip(why);
    }
}

package io.chronik.log.producer;

import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;

/// The header of a data batch that an idempotent or transactional producer has sent.
record SentBatch(
        long producerId,
        short epoch,
        int firstSequence,
        int lastSequence,
        boolean isTransactional,
        long firstTimestampMs,
        long maxTimestampMs) {
    static SentBatch at(ByteBuffer buffer, int at) {
        return new SentBatch(
                BatchHeader.producerId(buffer, at),
                BatchHeader.producerEpoch(buffer, at),
                BatchHeader.baseSequence(buffer, at),
                BatchHeader.lastSequence(buffer, at),
                BatchHeader.isTransactional(buffer, at),
                BatchHeader.baseTimestamp(buffer, at),
                BatchHeader.maxTimestamp(buffer, at));
    }

    boolean follows(int sequence) {
        return BatchHeader.precedes(sequence, firstSequence);
    }

    Rejected rejected(Errors error, String reason) {
        return new Rejected(
                error,
                "producer " + producerId + " sent epoch " + epoch + ", sequence " + firstSequence + ", but " + reason);
    }
}

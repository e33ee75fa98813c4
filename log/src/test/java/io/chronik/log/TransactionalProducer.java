package io.chronik.log;

import io.chronik.log.PartitionLog.Origin;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// A producer of transaction version 2 and its coordinator, as one log sees them: each transaction has an epoch of
/// its own, which its marker ends by beginning the next.
final class TransactionalProducer {
    static final int COORDINATOR_EPOCH = 3;

    final long id;
    private short epoch;
    private int sequence;
    private boolean open;

    TransactionalProducer(long id) {
        this.id = id;
    }

    boolean isOpen() {
        return open;
    }

    short epoch() {
        return epoch;
    }

    /// The coordinator has let it in, if that is needed.
    AppendResult write(PartitionLog log, long nowMs, SimpleRecord... records) {
        if (!open) log.admitTransaction(id, epoch, true, log.view().endOffset());
        AppendResult result =
                log.appendAsLeader(Batches.transactional(id, epoch, sequence, records), 1, Origin.CLIENT, nowMs);
        if (result instanceof AppendResult.Appended) {
            sequence += records.length;
            open = true;
        }
        return result;
    }

    AppendResult commit(PartitionLog log, long nowMs) {
        return end(log, false, nowMs);
    }

    AppendResult abort(PartitionLog log, long nowMs) {
        return end(log, true, nowMs);
    }

    private AppendResult end(PartitionLog log, boolean aborts, long nowMs) {
        epoch++;
        sequence = 0;
        open = false;
        return log.appendMarker(new EndMarker(id, epoch, COORDINATOR_EPOCH, aborts), 2, 1, nowMs);
    }

    /// The log may have lost some of it.
    void goOnWith(LogView log) {
        epoch = 0;
        sequence = 0;
        open = false;
        for (ActiveProducer known : log.producers()) {
            if (known.producerId() != id) continue;
            epoch = known.producerEpoch();
            sequence = known.lastSequence() + 1;
            open = known.transactionStart() >= 0;
        }
    }
}

package io.chronik.log.producer;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.read.LogView;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// A producer of transaction version 2 and its coordinator, as one log sees them: each transaction has an epoch of
/// its own, which its marker ends by beginning the next.
public final class TransactionalProducer {
    static final int COORDINATOR_EPOCH = 3;

    public final long id;
    private short epoch;
    private int sequence;
    private boolean open;

    public TransactionalProducer(long id) {
        this.id = id;
    }

    public boolean isOpen() {
        return open;
    }

    public short epoch() {
        return epoch;
    }

    /// The coordinator has let it in, if that is needed.
    public AppendResult write(PartitionLog log, long nowMs, SimpleRecord... records) {
        if (!open) log.admitTransaction(id, epoch, true, log.view().endOffset());
        AppendResult result =
                log.appendAsLeader(Batches.transactional(id, epoch, sequence, records), 1, Origin.CLIENT, nowMs);
        if (result instanceof AppendResult.Appended) {
            sequence += records.length;
            open = true;
        }
        return result;
    }

    public AppendResult commit(PartitionLog log, long nowMs) {
        return end(log, false, nowMs);
    }

    public AppendResult abort(PartitionLog log, long nowMs) {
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

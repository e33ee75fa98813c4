package io.chronik.simulator.queues.model;

import io.chronik.simulator.queues.model.ModelRecord.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// The committed records of one partition of the queue.
final class ModelPartition {
    private final int index;
    private final RuleHistory rules;

    /// By offset; null for a transaction marker or a skipped offset.
    private final List<@Nullable ModelRecord> byOffset = new ArrayList<>();

    private final List<ModelRecord> records = new ArrayList<>();
    private final List<ModelRecord> unfinished = new ArrayList<>();
    private final Map<Long, List<ModelRecord>> openByProducer = new HashMap<>();

    ModelPartition(int index, RuleHistory rules) {
        this.index = index;
        this.rules = rules;
    }

    void onCommitted(RecordBatch batch, int deadFetchCount) {
        for (Record record : batch) {
            if (batch.isControlBatch()) onMarker(batch.producerId(), ControlRecordType.parse(record.key()));
            else onRecord(batch, record, deadFetchCount);
        }
        while (byOffset.size() < batch.nextOffset()) byOffset.add(null);
    }

    private void onRecord(RecordBatch batch, Record stored, int deadFetchCount) {
        Transaction transaction = batch.isTransactional() ? Transaction.OPEN : Transaction.COMMITTED;
        ModelRecord record = new ModelRecord(
                index, stored.offset(), Content.of(stored), transaction, rules.fromNow(), deadFetchCount);
        byOffset.add(record);
        records.add(record);
        unfinished.add(record);
        if (batch.isTransactional()) {
            openByProducer
                    .computeIfAbsent(batch.producerId(), _ -> new ArrayList<>())
                    .add(record);
        }
    }

    private void onMarker(long producerId, ControlRecordType type) {
        byOffset.add(null);
        List<ModelRecord> ended = openByProducer.remove(producerId);
        if (ended == null) return;
        for (ModelRecord record : ended) {
            record.decide(type == ControlRecordType.COMMIT ? Transaction.COMMITTED : Transaction.ABORTED);
        }
    }

    /// Null for a marker, and for an offset that is not committed.
    @Nullable
    ModelRecord at(long offset) {
        return offset >= 0 && offset < byOffset.size() ? byOffset.get((int) offset) : null;
    }

    List<ModelRecord> records() {
        return records;
    }

    /// Those that no confirmed state write has finished, in offset order.
    List<ModelRecord> unfinished() {
        unfinished.removeIf(record -> record.storedAsFinished);
        return unfinished;
    }
}

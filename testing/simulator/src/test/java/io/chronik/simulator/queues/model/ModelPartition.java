package io.chronik.simulator.queues.model;

import io.chronik.simulator.queues.model.ModelRecord.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// The committed records of one partition of the queue, in one of its [Generations].
final class ModelPartition {
    final int index;

    /// The resets before it.
    final int number;

    /// 0 in the first generation.
    final long resetOffset;

    private final RuleHistory rules;

    /// The group has started at this offset or below.
    private long startedByOffset;

    /// By offset; null for a transaction marker or a skipped offset.
    private final List<@Nullable ModelRecord> byOffset = new ArrayList<>();

    private final List<ModelRecord> records = new ArrayList<>();
    private final List<ModelRecord> unfinished = new ArrayList<>();
    private final Map<Long, List<ModelRecord>> openByProducer = new HashMap<>();

    /// @param startsAtLatest whether the first leader chooses where the group starts
    ModelPartition(int index, RuleHistory rules, boolean startsAtLatest) {
        this(index, rules, 0, 0);
        this.startedByOffset = startsAtLatest ? Long.MAX_VALUE : 0;
    }

    private ModelPartition(int index, RuleHistory rules, int number, long resetOffset) {
        this.index = index;
        this.rules = rules;
        this.number = number;
        this.resetOffset = resetOffset;
    }

    /// The next generation.
    ModelPartition resetTo(long offset, int deadFetchCount) {
        ModelPartition next = new ModelPartition(index, rules, number + 1, offset);
        for (ModelRecord record : byOffset) {
            if (record == null) next.byOffset.add(null);
            else next.add(record.offset, record.content, record.transaction, deadFetchCount);
        }
        openByProducer.forEach((producerId, open) ->
                open.forEach(record -> next.openOf(producerId).add(Objects.requireNonNull(next.at(record.offset)))));
        return next;
    }

    void onStartedBy(long offset) {
        startedByOffset = Math.min(startedByOffset, offset);
    }

    boolean mayStartAfter(long offset) {
        return offset < startedByOffset;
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
        ModelRecord record = add(stored.offset(), Content.of(stored), transaction, deadFetchCount);
        if (batch.isTransactional()) openOf(batch.producerId()).add(record);
    }

    private ModelRecord add(long offset, Content content, Transaction transaction, int deadFetchCount) {
        ModelRecord record = new ModelRecord(this, offset, content, transaction, rules.fromNow(), deadFetchCount);
        byOffset.add(record);
        records.add(record);
        if (offset >= resetOffset) unfinished.add(record);
        return record;
    }

    private List<ModelRecord> openOf(long producerId) {
        return openByProducer.computeIfAbsent(producerId, _ -> new ArrayList<>());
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

    /// Those that the reset has not skipped and no confirmed state write has finished, in offset order.
    List<ModelRecord> unfinished() {
        unfinished.removeIf(record -> record.storedAsFinished);
        return unfinished;
    }
}

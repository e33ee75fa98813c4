package io.chronik.simulator.oracle;

import io.chronik.groups.coordinator.StoredOffsets;
import io.chronik.server.recovery.InternalFormats;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.client.SimulatedTransaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/// Everything that a cluster has committed, with its time: the model of a copy that is taken later.
public final class History {
    public static final long OPEN = Long.MAX_VALUE;

    private static final InternalFormats.Offsets OFFSETS = new StoredOffsets();

    private final Cluster cluster;
    private final List<OfPartition> partitions = new ArrayList<>();

    /// The part of a transaction in one partition.
    public static final class Part {
        private final NavigableMap<Long, SimpleRecord> records = new TreeMap<>();
        private @Nullable SimulatedTransaction of;
        private long commitOffset = OPEN;

        public Optional<SimulatedTransaction> transaction() {
            return Optional.ofNullable(of);
        }

        public Set<Long> offsets() {
            return records.keySet();
        }

        /// Of its commit marker. An aborted transaction stays [#OPEN].
        public long commitOffset() {
            return commitOffset;
        }
    }

    private static final class OfPartition {
        final NavigableMap<Long, SimpleRecord> plain = new TreeMap<>();
        final List<Part> parts = new ArrayList<>();
        final Map<Long, Part> openByProducer = new HashMap<>();
        final NavigableMap<Long, Long> endOffsetsByMs = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
    }

    /// Before the nodes start.
    public History(Cluster cluster) {
        this.cluster = cluster;
        for (int index = 0; index < cluster.topics().count(); index++) partitions.add(new OfPartition());
        cluster.oracle().addListener(this::onCommitted);
    }

    private void onCommitted(int index, RecordBatch batch) {
        OfPartition partition = partitions.get(index);
        partition.endOffsetsByMs.put(cluster.time().nowMs(), batch.nextOffset());
        for (var record : batch) {
            if (batch.isControlBatch()) {
                Part ended = partition.openByProducer.remove(batch.producerId());
                if (ended != null && ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT)
                    ended.commitOffset = record.offset();
            } else if (batch.isTransactional()) {
                Part part = partition.openByProducer.computeIfAbsent(batch.producerId(), _ -> {
                    partition.parts.add(new Part());
                    return partition.parts.getLast();
                });
                part.records.put(record.offset(), new SimpleRecord(record));
                identify(part, index, batch, new SimpleRecord(record));
            } else partition.plain.put(record.offset(), new SimpleRecord(record));
        }
    }

    /// A retried offset commit can arrive in its producer's next transaction, which then has a higher one too.
    private void identify(Part part, int index, RecordBatch batch, SimpleRecord record) {
        if (cluster.topics().isData(index))
            part.of = cluster.transactions().transactionOf(index, batch).orElse(null);
        else
            offsetsIn(List.of(record)).forEach((group, offset) -> {
                if (part.of == null || part.of.offset() < offset)
                    part.of =
                            cluster.transactions().transactionOf(group, offset).orElse(null);
            });
    }

    /// The end of what was committed before `timeMs`.
    public long endOffsetAt(int index, long timeMs) {
        return partitions.get(index).endOffsetsByMs.lowerEntry(timeMs).getValue();
    }

    /// What a `read_committed` consumer gets from a log that ends at `endOffset`, where open transactions are aborted.
    public NavigableMap<Long, SimpleRecord> visibleBelow(int index, long endOffset) {
        NavigableMap<Long, SimpleRecord> visible =
                new TreeMap<>(partitions.get(index).plain.headMap(endOffset));
        for (Part part : parts(index)) if (part.commitOffset < endOffset) visible.putAll(part.records);
        return visible;
    }

    public List<Part> parts(int index) {
        return partitions.get(index).parts;
    }

    /// By group, as they are committed now.
    public Map<String, Long> groupOffsets() {
        Map<String, Long> offsets = new TreeMap<>();
        for (int i = 0; i < cluster.topics().offsetsCount(); i++)
            offsets.putAll(offsetsIn(
                    visibleBelow(cluster.topics().dataCount() + i, OPEN).values()));
        return offsets;
    }

    /// By group, the last offset that these records of `__consumer_offsets` leave. Groups read only one partition.
    public static Map<String, Long> offsetsIn(Collection<SimpleRecord> records) {
        Map<String, Long> offsets = new TreeMap<>();
        for (SimpleRecord record : records) {
            OFFSETS.key(record.key().duplicate()).ifPresent(key -> {
                if (record.value() == null) offsets.remove(key.group());
                else
                    offsets.put(
                            key.group(),
                            OFFSETS.commit(record.value().duplicate()).offset());
            });
        }
        return offsets;
    }
}

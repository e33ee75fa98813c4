package io.chronik.replication.append;

import io.chronik.log.producer.ActiveProducer;
import io.chronik.log.read.LogView;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/// The transactions that have been open in a partition since before an unclean election. It may have lost their
/// records, or their markers. A producer that keeps its epoch would then add its next transaction to such a one, and
/// commit what it had aborted. So they take no further batch.
public final class DoubtedTransactions {
    private final int uncleanEpoch;
    private Set<Long> producerIds;

    /// @param uncleanEpoch -1 if there has been no such election
    public DoubtedTransactions(int uncleanEpoch, LogView log) {
        this.uncleanEpoch = uncleanEpoch;
        this.producerIds = idsOf(in(uncleanEpoch, log));
    }

    /// Their producers.
    public static List<ActiveProducer> in(int uncleanEpoch, LogView log) {
        if (uncleanEpoch < 0) return List.of();
        return log.producers().stream()
                .filter(producer -> producer.transactionStart() >= 0
                        && log.epochAt(producer.transactionStart()).orElse(-1) < uncleanEpoch)
                .toList();
    }

    /// A batch of a later producer epoch waits for the marker instead.
    public boolean areContinuedBy(MemoryRecords records, LogView log) {
        if (producerIds.isEmpty()) return false;
        RecordBatch batch = records.firstBatch();
        if (batch == null || !batch.isTransactional() || !producerIds.contains(batch.producerId())) return false;
        List<ActiveProducer> open = in(uncleanEpoch, log);
        producerIds = idsOf(open);
        return open.stream()
                .anyMatch(producer -> producer.producerId() == batch.producerId()
                        && producer.producerEpoch() == batch.producerEpoch());
    }

    private static Set<Long> idsOf(List<ActiveProducer> producers) {
        return producers.stream().map(ActiveProducer::producerId).collect(Collectors.toSet());
    }
}

package io.chronik.groups.coordinator;

import io.chronik.coordinators.CoordinatorLog;
import io.chronik.coordinators.InMemoryCoordinatorLog;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// A log in memory, except that the next call of some methods throws.
final class FaultyLog extends InMemoryCoordinatorLog {
    private final Set<String> faults = ConcurrentHashMap.newKeySet();

    void failNext(String method) {
        faults.add(method);
    }

    /// False when the call has come.
    boolean waitsFor(String method) {
        return faults.contains(method);
    }

    private void maybeFail(String method) {
        if (faults.remove(method)) throw new IllegalStateException("a fault of this test");
    }

    @Override
    public long append(TopicPartition partition, MemoryRecords records) {
        maybeFail("append");
        return super.append(partition, records);
    }

    @Override
    public void watch(TopicPartition partition, CoordinatorLog.HighWatermarkListener listener) {
        maybeFail("watch");
        super.watch(partition, listener);
    }

    @Override
    public synchronized Bounds bounds(TopicPartition partition) {
        maybeFail("bounds");
        return super.bounds(partition);
    }

    @Override
    public synchronized MemoryRecords read(TopicPartition partition, long fromOffset, int maxBytes) {
        maybeFail("read");
        return super.read(partition, fromOffset, maxBytes);
    }

    @Override
    public int maxMessageSizeBytes(TopicPartition partition) {
        maybeFail("maxMessageSizeBytes");
        return super.maxMessageSizeBytes(partition);
    }
}

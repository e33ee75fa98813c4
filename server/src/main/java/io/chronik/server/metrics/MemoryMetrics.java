package io.chronik.server.metrics;

import io.chronik.log.file.Tails;
import io.chronik.server.memory.NodeMemory;
import io.chronik.server.metrics.MetricFamilies.Family;
import java.util.List;

/// The use and the limit of heap for each kind of state, and of the memory for the tails of the logs.
final class MemoryMetrics {
    private MemoryMetrics() {}

    static void collect(MetricFamilies families, Tails.Usage tails) {
        families.gauge("chronik_tail_memory_used_bytes", "Memory that holds the newest records of partitions.")
                .add(tails.usedBytes());
        families.gauge("chronik_tail_memory_limit_bytes", "The limit of that memory, chronik.tail.memory.bytes.")
                .add(tails.limitBytes());
        families.gauge("chronik_tail_partitions", "Partitions whose newest records are in memory.")
                .add(tails.tails());
    }

    static void collect(MetricFamilies families, List<NodeMemory.Use> uses) {
        Family used = families.gauge("chronik_memory_used_bytes", "Estimated heap used by this kind of state.", "kind");
        Family limit = families.gauge(
                "chronik_memory_limit_bytes", "Heap limit above which more state of this kind is rejected.", "kind");
        Family rejections = families.counter(
                "chronik_memory_rejections", "Requests rejected at the memory limit of this kind.", "kind");
        for (NodeMemory.Use use : uses) {
            used.add(use.usedBytes(), use.kind().key());
            limit.add(use.limitBytes(), use.kind().key());
            rejections.add(use.rejections(), use.kind().key());
        }
    }
}

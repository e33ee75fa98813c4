package io.chronik.server.metrics;

import io.chronik.server.memory.NodeMemory;
import io.chronik.server.metrics.MetricFamilies.Family;
import java.util.List;

/// The use and the limit of heap for each kind of state.
final class MemoryMetrics {
    private MemoryMetrics() {}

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

package io.chronik.server.metrics;

import io.chronik.server.memory.NodeMemory;
import java.util.List;

/// The memory limits, by kind.
final class MemoryMetrics {
    private MemoryMetrics() {}

    static void collect(MetricFamilies families, List<NodeMemory.Use> uses) {
        for (NodeMemory.Use use : uses) {
            String[] labels = {"kind", use.kind().key()};
            families.gauge("chronik_memory_used_bytes", "Estimated heap of a kind of state.", use.usedBytes(), labels);
            families.gauge("chronik_memory_limit_bytes", "From where on more is rejected.", use.limitBytes(), labels);
            families.counter("chronik_memory_rejections", "Rejections at that limit.", use.rejections(), labels);
        }
    }
}

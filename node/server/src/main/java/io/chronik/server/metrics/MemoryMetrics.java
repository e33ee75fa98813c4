package io.chronik.server.metrics;

import io.chronik.api.memory.ChildMemory;
import io.chronik.api.memory.ProcessBudget;
import io.chronik.api.memory.ProcessBudget.Child;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.log.file.Tails;
import io.chronik.server.memory.NodeMemory;
import java.util.List;
import java.util.Locale;

/// The use and the limit of heap for each kind of state, of the tails of the logs, and of the memory budget.
final class MemoryMetrics {
    private MemoryMetrics() {}

    static void collect(MetricFamilies families, Tails.Usage tails) {
        families.localGauge("chronik_tail_memory_used_bytes", "Memory that holds the newest records of partitions.")
                .add(tails.usedBytes());
        families.localGauge("chronik_tail_memory_limit_bytes", "The limit of that memory, chronik.tail.memory.bytes.")
                .add(tails.limitBytes());
        families.localGauge("chronik_tail_partitions", "Partitions whose newest records are in memory.")
                .add(tails.tails());
    }

    static void collect(MetricFamilies families, ChildMemory children) {
        ProcessBudget budget = children.budget();
        families.localGauge("chronik_memory_budget_bytes", "The memory for the node and its child processes together.")
                .add(budget.totalBytes());
        Family reserved = families.localGauge(
                "chronik_memory_budget_reserved_bytes",
                "The part of that budget that these processes hold.",
                "process");
        Family waiting = families.localGauge(
                "chronik_memory_budget_waiting_processes", "Child processes that wait for memory to start.", "process");
        reserved.add(budget.nodeBytes(), "node");
        reserved.add(ProcessBudget.TOOLS_BYTES, "tools");
        for (Child child : Child.values()) {
            String label = child.name().toLowerCase(Locale.ROOT);
            reserved.add(children.reservedBytes(child), label);
            waiting.add(children.waitingCount(child), label);
        }
    }

    static void collect(MetricFamilies families, List<NodeMemory.Use> uses) {
        Family used =
                families.localGauge("chronik_memory_used_bytes", "Estimated heap used by this kind of state.", "kind");
        Family limit = families.localGauge(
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

package io.chronik.registry.store;

import io.chronik.base.MemoryPool;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import org.apache.kafka.common.Uuid;

/// The newest [Snapshot] on this node. The thread that follows the leader and the leader's writer both advance it,
/// without waiting for each other. Thread-safe.
public final class LocalCopy {
    private final MemoryPool memory;
    private final IntSupplier lossCount;
    private volatile Snapshot current = Snapshot.NO_TOPIC;

    /// @param lossCount of the registry's topic. A copy must not keep a schema that the next start would lack.
    public LocalCopy(MemoryPool memory, IntSupplier lossCount) {
        this.lossCount = lossCount;
        this.memory = memory;
        memory.add(current.state().estimatedBytes());
    }

    public Snapshot current() {
        return current;
    }

    /// Reads `log` up to its high watermark, and returns the state there. Blocks.
    public Snapshot catchUp(Uuid topicId, LongFunction<LogChunk> log) {
        while (true) {
            Snapshot base = current;
            Snapshot next = LogReplay.catchUp(base, topicId, lossCount.getAsInt(), log);
            if (publish(base, next)) {
                return next;
            }
        }
    }

    /// Offers `next`, which was computed from `base` and is committed. The copy never goes back within a history.
    /// Returns false if the copy has switched to another history meanwhile.
    public synchronized boolean publish(Snapshot base, Snapshot next) {
        boolean isUnchanged = current.hasHistoryOf(base) && current.endOffset() == base.endOffset();
        if (isUnchanged || (current.hasHistoryOf(next) && current.endOffset() < next.endOffset())) {
            memory.add(next.state().estimatedBytes() - current.state().estimatedBytes());
            current = next;
        }
        return current.hasHistoryOf(next);
    }
}

package io.chronik.api.memory;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;

/// The memory that a service may use, in the node's heap and in child processes. Thread-safe.
public interface ServiceMemory {
    MemoryPool pool(MemoryKind kind);

    ChildMemory children();
}

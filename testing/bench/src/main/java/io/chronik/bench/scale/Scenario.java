package io.chronik.bench.scale;

import io.chronik.bench.load.Measured;

/// A load whose constructor sets it up on a [Testbed], and which is then measured several times.
public interface Scenario {
    String HEAP_MB = "liveHeapMb";

    /// One run. Throws if a result is wrong.
    Measured measure();
}

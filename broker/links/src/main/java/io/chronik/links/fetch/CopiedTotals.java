package io.chronik.links.fetch;

import java.util.concurrent.atomic.LongAdder;

/// What this node has copied for one link since it started. Thread-safe.
record CopiedTotals(LongAdder bytes, LongAdder records) {
    CopiedTotals() {
        this(new LongAdder(), new LongAdder());
    }
}

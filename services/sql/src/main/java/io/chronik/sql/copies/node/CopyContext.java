package io.chronik.sql.copies.node;

import io.chronik.objectstore.ClaimedStore;
import io.chronik.sql.process.TemporaryRoom;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/// What the copiers of a node's topics share.
///
/// @param store present if the node has an object store
/// @param clockMs monotonic
/// @param maxFileBytes about how many bytes of the log go into one file
record CopyContext(
        TopicLeadership leadership,
        CopyWriter writer,
        SchemaChecks.Registry registry,
        Optional<ClaimedStore> store,
        LongSupplier clockMs,
        long settleMs,
        long maxFileBytes,
        CopyCache cache,
        TemporaryRoom room,
        Counters counters) {
    record Counters(LongAdder writtenBytes, LongAdder failures, LongAdder damagedFiles) {
        Counters() {
            this(new LongAdder(), new LongAdder(), new LongAdder());
        }
    }

    long nowMs() {
        return clockMs.getAsLong();
    }
}

package io.chronik.queues.state;

import io.chronik.queues.partition.stored.ListedRange;
import io.chronik.queues.partition.stored.StateExtension;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredRange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/// State writes for tests.
final class Writes {
    private Writes() {}

    static StateWrite of(long startOffset, StoredRange... ranges) {
        return new StateWrite(1, startOffset, 0, List.of(ranges), StateExtension.NONE);
    }

    /// The record at `offset` backs off. The extension says only that, so the coordinator has to merge it.
    static StateWrite backingOff(long sequence, long offset) {
        var change = new StateExtension(
                sequence,
                0,
                List.of(),
                List.of(),
                List.of(new ListedRange(offset, offset, 1, 5_000, false, 0)),
                List.of());
        return new StateWrite(sequence, 0, 0, List.of(StoredRange.finished(offset, offset)), change);
    }

    static Errors errorOf(CompletableFuture<?> call) {
        return Errors.forException(call.exceptionNow());
    }
}

package io.chronik.simulator.oracle;

import java.util.ArrayList;
import java.util.List;

/// The batches that a partition's leaders have declared committed. It only grows.
public final class CommittedLog {
    private final List<Batch> batches = new ArrayList<>();

    long endOffset() {
        return batches.isEmpty() ? 0 : batches.getLast().endOffset();
    }

    void add(Batch batch) {
        batches.add(batch);
    }

    public List<Batch> all() {
        return batches;
    }

    /// Of the batch that begins at or above `offset`.
    public int indexFrom(long offset) {
        int low = 0;
        int high = batches.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (batches.get(middle).baseOffset() < offset) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    /// Whether `batch` is a committed one, or what compaction has left of it.
    boolean hasOriginalOf(Batch batch) {
        int at = indexFrom(batch.endOffset()) - 1;
        return at >= 0
                && batches.get(at).endOffset() == batch.endOffset()
                && batches.get(at).epoch() == batch.epoch()
                && (batches.get(at).producerId() == batch.producerId() || batch.producerId() < 0);
    }
}

package io.chronik.queues.partition;

import io.chronik.queues.partition.scan.LogRead;
import java.util.ArrayList;
import java.util.List;

/// What one fetch acquires from one share partition. It may take several reads of the log, at ascending offsets,
/// because retried, delayed and ordered records are scattered.
public final class Acquisition {
    private final String memberId;
    private final int batchSize;
    private final boolean recordLimit;
    private final List<AcquiredRange> ranges = new ArrayList<>();
    private final List<LogRead.Batch> newBatches = new ArrayList<>();
    private long maxRecords;
    private long count;
    private long batchEndOffset;
    private long nextOffset;

    /// The position in the table of the offset 0.
    private long base;

    /// The delivery count of the records to which it is restricted, or 0.
    private int suspectCount;

    /// @param batchSize the size at which a range of first deliveries ends with its batch
    /// @param recordLimit whether `maxRecords` is strict, or the last batch is acquired to its end (KIP-1206)
    public Acquisition(String memberId, int maxRecords, int batchSize, boolean recordLimit) {
        this.memberId = memberId;
        this.maxRecords = maxRecords;
        this.batchSize = batchSize;
        this.recordLimit = recordLimit;
    }

    /// It takes only [redriven jobs][RedrivenJobs].
    public static Acquisition ofRedriven(String memberId, int maxRecords) {
        Acquisition acquisition = new Acquisition(memberId, maxRecords, maxRecords, true);
        acquisition.base = RedrivenJobs.BASE;
        acquisition.nextOffset = RedrivenJobs.BASE;
        acquisition.batchEndOffset = RedrivenJobs.BASE;
        return acquisition;
    }

    /// The ranges in ascending order, with the offsets that the consumer sees.
    public List<AcquiredRange> ranges() {
        return List.copyOf(ranges);
    }

    /// It goes on at `offset`, because the records below cannot be read now.
    public void skipTo(long offset) {
        nextOffset = Math.max(nextOffset, offset);
    }

    boolean isOfRedriven() {
        return base < 0;
    }

    public int count() {
        return Math.clamp(count, 0, Integer.MAX_VALUE);
    }

    String memberId() {
        return memberId;
    }

    /// Nothing below this offset can be added.
    long nextOffset() {
        return nextOffset;
    }

    long wanted() {
        return maxRecords - count;
    }

    boolean isStrict() {
        return recordLimit || suspectCount > 0;
    }

    boolean hasRoomAt(long offset) {
        return wanted() > 0 || (!isStrict() && maxRecords > 0 && offset < batchEndOffset);
    }

    int suspectCount() {
        return suspectCount;
    }

    /// From now on the acquisition takes only records with this delivery count, and at most `limit` of them.
    void restrictTo(int deliveryCount, long limit) {
        suspectCount = deliveryCount;
        maxRecords = recordLimit ? Math.min(maxRecords, limit) : limit;
    }

    void close() {
        maxRecords = 0;
    }

    /// Adds offsets that lie in adjacent batches of `read`.
    void add(LogRead read, long firstOffset, long lastOffset, int deliveryCount) {
        long rangeFirst = firstOffset;
        if (!ranges.isEmpty()
                && base + ranges.getLast().lastOffset() + 1 == firstOffset
                && ranges.getLast().deliveryCount() == deliveryCount) {
            rangeFirst = base + ranges.removeLast().firstOffset();
        }
        boolean splits = !recordLimit && deliveryCount == 1;
        List<LogRead.Batch> batches = read.batches();
        for (int index = read.indexOf(firstOffset); batchEndOffset <= lastOffset; index++) {
            LogRead.Batch batch = batches.get(index);
            if (batch.lastOffset() < batchEndOffset) continue;
            if (splits && batch.baseOffset() - rangeFirst >= Math.max(1, batchSize)) {
                ranges.add(new AcquiredRange(rangeFirst, batch.baseOffset() - 1, deliveryCount));
                rangeFirst = batch.baseOffset();
            }
            newBatches.add(batch);
            batchEndOffset = batch.lastOffset() + 1;
        }
        ranges.add(new AcquiredRange(rangeFirst - base, lastOffset - base, deliveryCount));
        nextOffset = lastOffset + 1;
        count += lastOffset - firstOffset + 1;
    }

    /// The batches that it has needed since the last call.
    List<LogRead.Batch> takeNewBatches() {
        List<LogRead.Batch> taken = List.copyOf(newBatches);
        newBatches.clear();
        return taken;
    }
}

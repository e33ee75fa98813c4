package io.chronik.queues.partition;

import io.chronik.queues.partition.stored.StateWrite;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// A share partition with a log, a store and a clock, driven as the runtime does. State is written only by [#flush].
final class DrivenPartition {
    static final String MEMBER = "a";

    final MemoryLog log = new MemoryLog();
    final MemoryStore store = new MemoryStore();
    final Tuning tuning = new Tuning();
    long nowMs = MemoryLog.START_MS;
    SharePartition partition;
    private long readableOffset;

    DrivenPartition(Consumer<Tuning> change) {
        change.accept(tuning);
        partition = load();
    }

    static DrivenPartition withDefaults() {
        return new DrivenPartition(_ -> {});
    }

    /// Such as `0-4x1 7x2`: offsets and their delivery counts.
    static String text(List<AcquiredRange> ranges) {
        return ranges.stream()
                .map(r -> r.firstOffset() + (r.count() > 1 ? "-" + r.lastOffset() : "") + "x" + r.deliveryCount())
                .collect(Collectors.joining(" "));
    }

    void configure(Consumer<Tuning> change) {
        change.accept(tuning);
        partition.configure(tuning.settings(), nowMs);
    }

    /// A new leader takes over, and has not restored anything yet.
    void failOver() {
        partition = load();
    }

    void restore() {
        while (restoreOnce()) {}
    }

    boolean restoreOnce() {
        long offset = partition.restoreOffset();
        if (offset >= readableOffset) partition.restore(log.read(offset), nowMs);
        return offset >= readableOffset;
    }

    /// The records below `offset` cannot be read until it is 0 again.
    void setReadableOffset(long offset) {
        readableOffset = offset;
        partition.setReadableOffset(offset, nowMs);
    }

    void sleep(long durationMs) {
        nowMs += durationMs;
        partition.advance(nowMs);
    }

    void moveLogStart(long offset) {
        log.startOffset = offset;
        partition.onLogStart(offset, nowMs);
    }

    String fetch() {
        return fetch(MEMBER, 500);
    }

    String fetch(String memberId, int maxRecords) {
        return text(fetch(new Acquisition(memberId, maxRecords, 500, false)));
    }

    List<AcquiredRange> fetch(Acquisition acquisition) {
        for (int reads = 0; reads < 100_000; reads++) {
            long offset = partition.nextReadOffset(acquisition, nowMs);
            if (offset < 0 || offset >= log.endOffset) return acquisition.ranges();
            if (offset >= readableOffset) partition.acquire(acquisition, log.read(offset), nowMs);
            else if (readableOffset <= partition.endOffset()) acquisition.skipTo(readableOffset);
            else return acquisition.ranges();
        }
        throw new AssertionError("the fetch makes no progress");
    }

    /// Acknowledges without storing.
    AcknowledgeResult send(String memberId, Acknowledgement... batches) {
        return partition.acknowledge(memberId, List.of(batches), nowMs);
    }

    void acknowledge(long firstOffset, long lastOffset, byte type) {
        AcknowledgeResult result = send(MEMBER, Acknowledgement.of(firstOffset, lastOffset, type));
        if (result instanceof AcknowledgeResult.Rejected rejected) throw new AssertionError(rejected.message());
        flush();
    }

    void accept(long firstOffset, long lastOffset) {
        acknowledge(firstOffset, lastOffset, Acknowledgement.ACCEPT);
    }

    void release(long firstOffset, long lastOffset) {
        acknowledge(firstOffset, lastOffset, Acknowledgement.RELEASE);
    }

    /// Fetches and accepts once, and returns how many records that was.
    long consume() {
        List<AcquiredRange> ranges = fetch(new Acquisition(MEMBER, 500, 500, false));
        send(
                MEMBER,
                ranges.stream()
                        .map(range ->
                                Acknowledgement.of(range.firstOffset(), range.lastOffset(), Acknowledgement.ACCEPT))
                        .toArray(Acknowledgement[]::new));
        flush();
        return ranges.stream().mapToLong(AcquiredRange::count).sum();
    }

    long consumeAll() {
        long total = 0;
        for (long count = consume(); count > 0; count = consume()) total += count;
        return total;
    }

    void flush() {
        for (Optional<StateWrite> write = partition.nextWrite(); write.isPresent(); write = partition.nextWrite()) {
            store.apply(write.get());
            partition.onWritten(nowMs);
        }
    }

    SharePartitionStatus status() {
        return partition.status(log.endOffset, nowMs);
    }

    private SharePartition load() {
        SharePartition loaded = SharePartition.load(store.state(), log.endOffset, tuning.settings(), 7, nowMs);
        loaded.onLogStart(log.startOffset, nowMs);
        loaded.setReadableOffset(readableOffset, nowMs);
        return loaded;
    }
}

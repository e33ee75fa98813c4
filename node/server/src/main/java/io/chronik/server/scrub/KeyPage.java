package io.chronik.server.scrub;

import io.chronik.base.Cap;
import io.chronik.base.Digests;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.RecordCursor;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.AbortedTransaction;
import io.chronik.replication.PartitionView;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;

/// The keys of the records that a `read_committed` consumer gets from one replica, from some offset up to
/// `nextOffset`.
///
/// @param readBytes what it cost to read them
record KeyPage(Offsets offsets, long nextOffset, int readBytes, List<Key> keys) {
    static final Cap MAX_KEYS = Cap.of("scrub.key-page", 50_000, 8);

    /// The offsets of one replica.
    ///
    /// @param compacted records may be missing below it
    /// @param purged tombstones and markers may be missing below it
    record Offsets(long start, long compacted, long purged, long stable, long highWatermark, long end) {}

    /// @param hash the first 64 bits of the key's SHA-256
    record Key(long offset, long hash, boolean isTombstone) {}

    /// The next page of [fromOffset, toOffset). Blocks, and throws like [LogView#read].
    static KeyPage read(PartitionView view, long fromOffset, long toOffset) throws IOException {
        LogView log = view.log();
        long from = Math.max(fromOffset, log.startOffset());
        long to = Math.min(toOffset, view.lastStableOffset());
        if (from >= to) return new KeyPage(offsetsOf(view), from, 0, List.of());
        log.awaitReadTurn(from, ScrubPass.STEP_BYTES);
        ByteBuffer batches;
        try (LogSlice slice = log.read(from, to, ScrubPass.STEP_BYTES, true)) {
            batches = slice.copy();
        }
        long next = batches.hasRemaining() ? BatchHeader.lastOffset(batches, BatchHeader.lastBatch(batches)) + 1 : to;
        List<Key> keys = keysOf(batches, from, log.aborted(from, next));
        if (MAX_KEYS.isReachedBy(keys.size())) next = keys.getLast().offset + 1;
        return new KeyPage(offsetsOf(view), next, batches.remaining(), keys);
    }

    /// Call it after the read, which may have gone on in the output of a compaction.
    private static Offsets offsetsOf(PartitionView view) {
        LogView now = view.log().current();
        CompactionLevel level = now.compactionLevel();
        long usedEndOffset = Math.min(level.usedEndOffset(), view.lastStableOffset());
        return new Offsets(
                now.startOffset(),
                Math.max(now.cleanEndOffset(), Math.max(level.dedupedEndOffset(), usedEndOffset)),
                level.purgedEndOffset(),
                view.lastStableOffset(),
                view.highWatermark(),
                view.log().endOffset());
    }

    private static List<Key> keysOf(ByteBuffer batches, long fromOffset, List<AbortedTransaction> aborted) {
        var ahead = new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
        ahead.addAll(aborted);
        Set<Long> aborting = new HashSet<>();
        List<Key> keys = new ArrayList<>();
        MessageDigest digest = Digests.sha256();
        for (int at = 0; at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at)) {
            while (!ahead.isEmpty() && ahead.peek().firstOffset() <= BatchHeader.lastOffset(batches, at))
                aborting.add(ahead.remove().producerId());
            long producerId = BatchHeader.producerId(batches, at);
            if (BatchHeader.isControl(batches, at)) aborting.remove(producerId);
            else if (!BatchHeader.isTransactional(batches, at) || !aborting.contains(producerId))
                addKeys(batches, at, fromOffset, digest, keys);
        }
        return keys;
    }

    private static void addKeys(ByteBuffer batches, int at, long fromOffset, MessageDigest digest, List<Key> keys) {
        try (RecordCursor record = RecordCursor.over(batches, at, RecordCursor.Caps.NONE)) {
            for (int left = BatchHeader.recordCount(batches, at);
                    left > 0 && !MAX_KEYS.isReachedBy(keys.size());
                    left--) {
                record.next((source, from, length) -> digest.update(source.slice(from, length)));
                long hash = ByteBuffer.wrap(digest.digest()).getLong();
                long offset = BatchHeader.baseOffset(batches, at) + record.offsetDelta();
                if (record.hasKey() && offset >= fromOffset) keys.add(new Key(offset, hash, !record.hasValue()));
            }
        }
    }

    void write(DataOutput out) throws IOException {
        for (long offset : List.of(
                offsets.start, offsets.compacted, offsets.purged, offsets.stable, offsets.highWatermark, offsets.end))
            out.writeLong(offset);
        out.writeLong(nextOffset);
        out.writeInt(readBytes);
        for (Key key : keys) {
            out.writeLong(key.offset);
            out.writeLong(key.hash);
            out.writeBoolean(key.isTombstone);
        }
    }

    static KeyPage parse(ByteBuffer in) {
        var offsets = new Offsets(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
        KeyPage page = new KeyPage(offsets, in.getLong(), in.getInt(), new ArrayList<>());
        while (in.hasRemaining()) page.keys.add(new Key(in.getLong(), in.getLong(), in.get() != 0));
        return page;
    }
}

package io.chronik.log;

import io.chronik.log.cleaner.CompactionSwap;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.file.SegmentFile;
import io.chronik.log.file.UnreadPages;
import io.chronik.log.read.LogState;
import io.chronik.log.segment.DamagedRanges;
import io.chronik.log.segment.RollPolicy;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.SegmentIndex;
import io.chronik.log.segment.SegmentIndexes;
import io.chronik.log.segment.SegmentReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// The segments of one log, and their files. Only the last one grows; when it is complete the next append begins
/// another. On the owner's lane; files are deleted in the background.
final class LogSegments {

    private final LogContext home;
    private final SegmentIndexes indexes;
    private final FailedAppends failedAppends;
    private final UnsyncedFiles unsynced = new UnsyncedFiles();
    private final PageCachePolicy caching;
    private final Runnable onRolled;

    /// Ascending, immutable; replaced when one is added or removed.
    private List<Segment> all;

    /// The last one is complete.
    private boolean rolled;

    /// The size of all but the last.
    private long sealedBytes;

    /// Counts what takes segments away or replaces them: truncations, compactions, retention.
    private long layout;

    /// `onRolled` is told when the last segment of `found` or a later one is complete.
    LogSegments(LogContext home, List<Segment> found, boolean rolled, Runnable onRolled) {
        this.home = home;
        this.indexes = home.indexes();
        this.failedAppends = new FailedAppends(home);
        this.caching = new PageCachePolicy(home);
        this.all = found;
        this.rolled = rolled;
        this.sealedBytes = sizeOfSealed();
        this.onRolled = onRolled;
    }

    List<Segment> all() {
        return all;
    }

    @Nullable
    Segment last() {
        return all.isEmpty() ? null : all.getLast();
    }

    boolean beginWith(List<Segment> some) {
        return all.size() >= some.size() && all.subList(0, some.size()).equals(some);
    }

    /// Whether the first was created less than `ageMs` ago.
    boolean areYoungerThan(long ageMs, long nowMs) {
        return all.isEmpty() || nowMs - all.getFirst().createdMs() < ageMs;
    }

    /// Those that never change any more.
    List<Segment> complete() {
        return rolled || all.isEmpty() ? all : all.subList(0, all.size() - 1);
    }

    /// How far the last one has grown.
    LogState.Tail tail() {
        Segment last = last();
        return last == null
                ? new LogState.Tail(0, RecordBatch.NO_TIMESTAMP, -1, 0)
                : new LogState.Tail(last.sizeBytes(), last.maxTimestamp(), last.maxTimestampOffset(), sealedBytes);
    }

    UnreadPages unread() {
        return caching.unread();
    }

    long layout() {
        return layout;
    }

    static long sizeOf(List<Segment> some) {
        long sum = 0;
        for (Segment segment : some) sum += segment.sizeBytes();
        return sum;
    }

    // ---- Growing ----

    /// Writes whole batches, with their offsets, where the log ends (`endOffset`): into the segment that is returned,
    /// which does not count them yet. Throws [LogFailure] when the disk refused; then nothing is left of them.
    Segment write(ByteBuffer batches, long endOffset, LogSettings settings, long nowMs) {
        LogServices services = home.services();
        try {
            services.room().take(batches.remaining());
            failedAppends.removeRest(last());
            Segment segment = segmentFor(batches, endOffset, settings, nowMs);
            unsynced.add(segment);
            write(batches, segment);
            failedAppends.onWritten(batches);
            return segment;
        } catch (IOException e) {
            services.tellOfFailedSync(e);
            throw failedAppends.refused(endOffset, e);
        }
    }

    private Segment segmentFor(ByteBuffer batches, long endOffset, LogSettings settings, long nowMs)
            throws IOException {
        Segment last = last();
        if (last == null || rolled) return add(endOffset, nowMs);
        if (!last.isOpen()) last.open(indexes.of(last));
        if (!RollPolicy.rollsBefore(last, settings, batches, nowMs)) return last;
        roll();
        return add(endOffset, nowMs);
    }

    private void write(ByteBuffer batches, Segment last) throws IOException {
        DiskFile file = last.file().acquire();
        try {
            file.write(batches.duplicate(), last.sizeBytes());
            last.file().onWritten(batches, last.sizeBytes());
        } catch (IOException e) {
            failedAppends.onWriteFailed(last, e);
            throw e;
        } finally {
            last.file().release();
        }
    }

    private Segment add(long baseOffset, long nowMs) throws IOException {
        home.directory().create();
        SegmentFile file = home.files().segmentFile(baseOffset);
        DiskFile created = file.create();
        try {
            if (created.size() > 0) created.truncate(0);
        } finally {
            file.release();
        }
        Segment added = new Segment(baseOffset, file, nowMs);
        added.open(new SegmentIndex(baseOffset));
        List<Segment> next = new ArrayList<>(all);
        next.add(added);
        all = List.copyOf(next);
        sealedBytes = sizeOfSealed();
        rolled = false;
        return added;
    }

    private long sizeOfSealed() {
        return all.isEmpty() ? 0 : sizeOf(all.subList(0, all.size() - 1));
    }

    /// By the clock alone, without an append.
    void rollWhenOld(LogSettings settings, long nowMs) {
        Segment last = last();
        if (last != null && !rolled && RollPolicy.rollsByAge(last, settings, nowMs)) roll();
    }

    /// Completes the last segment. The next one is created by the next append.
    void roll() {
        endTail();
        Segment last = all.getLast();
        if (last.isOpen()) {
            SegmentIndex complete = last.seal();
            indexes.onSealed(last, complete);
            writeIndexLater(last, complete);
        }
        rolled = true;
        last.file().forgetRecent();
        onRolled.run();
    }

    private void writeIndexLater(Segment segment, SegmentIndex complete) {
        SegmentIndex.Seal seal = segment.indexSeal();
        if (seal == null) return;
        home.later("index not written", () -> {
            if (!segment.isDeleted()) indexes.files().write(segment.baseOffset(), complete, seal);
        });
    }

    /// What was synced need neither be open nor, when nobody reads it, in memory.
    void onSynced(LogSyncTask done, LogSettings settings, long nowMs) {
        unsynced.onSynced(done.endOffset());
        if (!done.segments().isEmpty())
            done.segments().getLast().file().onDurable(done.end().position());
        caching.onSynced(done, settings, nowMs);
    }

    /// The file of the last one has all of its batches, and nothing behind them.
    void endTail() {
        Segment last = last();
        if (last != null) home.services().tails().end(last.file());
    }

    // ---- Losing segments ----

    /// These are the log's from now on, and some others are not any more.
    private void keep(List<Segment> remaining) {
        all = List.copyOf(remaining);
        sealedBytes = sizeOfSealed();
        layout++;
        unsynced.keepOnly(all);
    }

    /// The oldest `count` are not part of the log any more. Their files stay until [#deleteLater].
    void dropOldest(int count) {
        keep(all.subList(count, all.size()));
    }

    /// Gives the disk some room at once, by what segments that go next do not need any more.
    void deleteIndexes(List<Segment> doomed) {
        for (Segment segment : doomed) {
            home.attempt("index not deleted", () -> indexes.files().delete(segment.baseOffset()));
        }
    }

    void deleteLater(List<Segment> dropped) {
        for (Segment segment : dropped) {
            onDeleted(segment);
            home.later("segment not deleted", () -> deleteFiles(segment));
        }
    }

    private void onDeleted(Segment segment) {
        segment.onDeleted();
        indexes.onRemoved(segment);
    }

    private void deleteFiles(Segment segment) throws IOException {
        segment.file().onReplaced();
        home.disk().delete(segment.file().path());
        segment.file().retire();
        indexes.files().delete(segment.baseOffset());
    }

    /// Puts what `swap` has in the place of `sources`, the oldest ones. Returns the files that hold them now, for
    /// [#deleteReplaced].
    List<Path> replace(List<Segment> sources, CompactionSwap swap) throws IOException {
        swap.decide(home.disk(), home.directory());
        for (Segment source : sources) {
            onDeleted(source);
            source.file().onReplaced();
        }
        List<Path> old = swap.apply(home.disk(), home.directory());
        List<Segment> next = new ArrayList<>();
        for (Segment.Metadata facts : swap.outputs())
            next.add(Segment.of(facts, home.files().segmentFile(facts.baseOffset())));
        next.addAll(all.subList(sources.size(), all.size()));
        keep(next);
        return old;
    }

    void deleteReplaced(List<Segment> sources, List<Path> files) {
        home.later("replaced segment not deleted", () -> {
            for (Segment source : sources) source.file().retire();
            for (Path file : files) home.disk().delete(file);
        });
    }

    /// Cuts everything at and above `newEndOffset`, and the whole batch that it is in; durable when it returns. Returns
    /// where the log ends then.
    long cut(long newEndOffset) throws IOException {
        endTail();
        List<Segment> kept = new ArrayList<>(all);
        long endOffset = newEndOffset;
        // The newest first: a crash must not leave a log that begins behind what was cut.
        while (!kept.isEmpty() && kept.getLast().baseOffset() >= newEndOffset) {
            Segment segment = kept.removeLast();
            onDeleted(segment);
            deleteFiles(segment);
        }
        if (!kept.isEmpty() && reachesBeyond(kept.getLast(), newEndOffset)) {
            kept.add(shortened(kept.removeLast(), newEndOffset));
            endOffset = kept.getLast().nextOffset();
        }
        home.directory().sync();
        keep(kept);
        Segment last = last();
        rolled = last != null && !last.isOpen();
        if (last != null) last.file().forgetRecent();
        return endOffset;
    }

    private boolean reachesBeyond(Segment segment, long newEndOffset) {
        int size = segment.sizeBytes();
        return segment.nextOffset() > newEndOffset
                || home.damage().cutPosition(segment.baseOffset(), newEndOffset, size) < size;
    }

    /// The same file, cut before the batch that holds `newEndOffset`; durable.
    private Segment shortened(Segment segment, long newEndOffset) throws IOException {
        DamagedRanges damage = home.damage();
        int position;
        try (SegmentReader reader = new SegmentReader(segment, segment.sizeBytes(), damage.ranges())) {
            position = damage.cutPosition(segment.baseOffset(), newEndOffset, reader.find(newEndOffset, 0));
            reader.file().truncate(position);
            segment.file().sync(home.services().failure());
        }
        indexes.onRemoved(segment);
        Segment shorter = new Segment(segment.baseOffset(), segment.file(), segment.createdMs());
        shorter.open(new SegmentIndex(segment.baseOffset()));
        shorter.onNameDurable();
        shorter.onUntimed(segment.untimedMs());
        indexes.replay(segment, shorter, position);
        return shorter;
    }

    /// Deletes all of them.
    void clear() throws IOException {
        endTail();
        for (Segment segment : all) {
            onDeleted(segment);
            home.attempt("segment not deleted", () -> deleteFiles(segment));
        }
        home.directory().sync();
        keep(List.of());
        rolled = false;
    }

    // ---- The end ----

    /// Their files are about to go.
    void onAllDeleted() {
        for (Segment segment : all) segment.onDeleted();
    }

    /// Closes the files as soon as nobody uses them.
    void retire() {
        endTail();
        unsynced.releaseAll();
        for (Segment segment : all) {
            segment.file().retire();
            indexes.onRemoved(segment);
        }
    }
}

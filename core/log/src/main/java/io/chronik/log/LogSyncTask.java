package io.chronik.log;

import io.chronik.base.Invariant;
import io.chronik.log.file.Tail;
import io.chronik.log.read.LogState;
import io.chronik.log.segment.Segment;
import io.chronik.log.sync.DurableMark;
import io.chronik.log.sync.JournalPart;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The data that one log had written but not synced when the task was taken. `segments` contain it, and `end` is
/// where the log ended. The generation in `end` reveals a truncation since then, after which the same offsets may
/// hold other records.
record LogSyncTask(
        List<Segment> segments,
        LogContext context,
        DurableMark mark,
        DurableMark.Position end,
        long endOffset,
        long bytes)
        implements SyncTask {
    /// A task for everything in `state` from `syncedEndOffset` on.
    static LogSyncTask of(LogContext context, LogState state, long syncedEndOffset, DurableMark mark) {
        List<Segment> dirty = syncedEndOffset < state.endOffset() ? from(syncedEndOffset, state) : List.of();
        long bytes = Math.max(0, state.writtenBytes() - mark.begun().writtenBytes());
        return new LogSyncTask(dirty, context, mark, state.reached(), state.endOffset(), bytes);
    }

    /// The segments that hold `offset` and everything after it.
    private static List<Segment> from(long offset, LogState state) {
        List<Segment> all = state.segments();
        if (all.isEmpty()) return all;
        int last = all.size() - 1;
        if (all.get(last).baseOffset() <= offset && state.endPosition(last) > 0) return List.of(all.get(last));
        return IntStream.rangeClosed(state.indexOf(offset), last)
                .filter(i -> state.endPosition(i) > 0)
                .mapToObj(all::get)
                .toList();
    }

    @Override
    public @Nullable Tail tail() {
        return segments.isEmpty() ? null : segments.getLast().file().tail();
    }

    @Override
    public void sync() throws IOException {
        checkNoFailure();
        try {
            for (Segment segment : segments) syncFile(segment);
            if (hasNewNames()) context.directory().sync();
            onFilesSynced();
        } catch (IOException | RuntimeException e) {
            context.services().failure().compareAndSet(null, e);
            throw e;
        }
    }

    private void checkNoFailure() throws IOException {
        Throwable earlier = context.services().failure().get();
        if (earlier != null) throw new IOException("an earlier fsync in this data directory failed", earlier);
    }

    @Override
    public void beforeFileSystemSync() throws IOException {
        checkNoFailure();
        if (hasNewNames()) context.directory().complete();
    }

    @Override
    public void afterFileSystemSync() {
        if (hasNewNames()) context.directory().onDurable();
        onFilesSynced();
    }

    private void onFilesSynced() {
        for (Segment segment : segments) segment.onNameDurable();
        if (!segments.isEmpty()) mark.advance(end);
    }

    @Override
    public Optional<JournalPart> journalPart() {
        DurableMark.Position from = mark.begun();
        boolean current = end.generation() == mark.generation() && from.generation() == end.generation();
        if (segments.isEmpty() || !current || from.segmentBase() != end.segmentBase()) return Optional.empty();
        Segment last = segments.getLast();
        if (last.baseOffset() != end.segmentBase() || !last.isNameDurable()) return Optional.empty();
        int begin = Math.min(from.position(), end.position());
        return Optional.of(
                new JournalPart(context.id().topicId(), context.id().partition(), last, begin, end.position(), mark));
    }

    @Override
    public void onJournalWriteBegun() {
        mark.onWriteBegun(end);
    }

    @Override
    public void onJournaled() {
        Invariant.check(
                mark.reached().writtenBytes() >= end.writtenBytes() - bytes,
                "a group commit would end before an earlier one that has bytes of the same log");
        if (bytes > 0) mark.advance(end);
    }

    /// Whether a group commit has made all of this task durable.
    boolean isDurable() {
        return segments.isEmpty() || mark.reached().writtenBytes() >= end.writtenBytes();
    }

    @Override
    public void onSyncFailed(Throwable cause) {
        context.services().failure().compareAndSet(null, cause);
    }

    private boolean hasNewNames() {
        for (Segment segment : segments) if (!segment.isNameDurable()) return true;
        return false;
    }

    private void syncFile(Segment segment) throws IOException {
        try {
            segment.file().sync(context.services().failure());
        } catch (NoSuchFileException e) {
            // Retention may delete a segment during its fsync. Its records are then below the log start offset.
            // A truncation replaces the segment, so this object is not told of a later deletion.
            boolean isTruncated = end.generation() != mark.generation();
            if (!segment.isDeleted() && !isTruncated && !context.directory().isReleased()) throw e;
        }
    }
}

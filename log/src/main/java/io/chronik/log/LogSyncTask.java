package io.chronik.log;

import io.chronik.log.read.LogState;
import io.chronik.log.segment.Segment;
import io.chronik.log.sync.DurableMark;
import io.chronik.log.sync.JournalPart;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What one log had written but not synced when the task was taken: `segments` hold it, `end` is where the log ended.
/// The generation in there tells a truncation in between: the offsets may then hold other records.
record LogSyncTask(
        List<Segment> segments, LogContext home, DurableMark mark, DurableMark.Position end, long endOffset, long bytes)
        implements SyncTask {
    /// Of what `state` has from `syncedEndOffset` on.
    static LogSyncTask of(LogContext home, LogState state, long syncedEndOffset, DurableMark mark) {
        List<Segment> dirty = new ArrayList<>(2);
        for (int i = state.indexOf(syncedEndOffset);
                i < state.segments().size() && syncedEndOffset < state.endOffset();
                i++) {
            if (state.endPosition(i) > 0) dirty.add(state.segments().get(i));
        }
        long bytes = Math.max(0, state.writtenBytes() - mark.reached().writtenBytes());
        return new LogSyncTask(dirty, home, mark, state.reached(), state.endOffset(), bytes);
    }

    @Override
    public boolean isDirect() {
        return !segments.isEmpty() && segments.getLast().file().isWrittenDirectly();
    }

    @Override
    public void sync() throws IOException {
        checkNoFailure();
        try {
            for (Segment segment : segments) syncFile(segment);
            if (hasNewNames()) home.directory().sync();
            onFilesSynced();
        } catch (IOException | RuntimeException e) {
            home.services().failure().compareAndSet(null, e);
            throw e;
        }
    }

    private void checkNoFailure() throws IOException {
        Throwable earlier = home.services().failure().get();
        if (earlier != null) throw new IOException("an earlier sync of this directory failed", earlier);
    }

    @Override
    public void beforeFileSystemSync() throws IOException {
        checkNoFailure();
        if (!segments.isEmpty()) segments.getLast().file().writeOutTo(end.position());
        if (hasNewNames()) home.directory().complete();
    }

    @Override
    public void afterFileSystemSync() {
        if (hasNewNames()) home.directory().onDurable();
        onFilesSynced();
    }

    private void onFilesSynced() {
        for (Segment segment : segments) segment.onNameDurable();
        if (segments.isEmpty()) return;
        segments.getLast().onFileSynced(end.position());
        mark.advance(end);
    }

    @Override
    public Optional<JournalPart> journalPart() {
        DurableMark.Position from = mark.reached();
        boolean current = end.generation() == mark.generation() && from.generation() == end.generation();
        if (segments.isEmpty() || !current || from.segmentBase() != end.segmentBase()) return Optional.empty();
        Segment last = segments.getLast();
        if (last.baseOffset() != end.segmentBase() || !last.isNameDurable()) return Optional.empty();
        int begin = Math.min(from.position(), end.position());
        return Optional.of(
                new JournalPart(home.id().topicId(), home.id().partition(), last, begin, end.position(), mark));
    }

    @Override
    public void onJournaled() {
        mark.advance(end);
    }

    @Override
    public void onSyncFailed(Throwable cause) {
        home.services().failure().compareAndSet(null, cause);
    }

    private boolean hasNewNames() {
        for (Segment segment : segments) if (!segment.isNameDurable()) return true;
        return false;
    }

    private void syncFile(Segment segment) throws IOException {
        try {
            segment.file().sync(home.services().failure());
        } catch (NoSuchFileException e) {
            // Retention may delete a segment that is being synced: it is below the start offset then.
            if (!segment.isDeleted() && !home.directory().isLeft()) throw e;
        }
    }
}

package io.chronik.log.sync;

import io.chronik.log.segment.Segment;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How far a log is durable, in its segment files or in the [CommitJournal]. The syncer updates it immediately,
/// whereas the log's lane learns of a sync later, so the next group commit can start from here. Thread-safe.
public final class DurableMark {
    private static final long NEVER = -1;

    private volatile Position reached;

    /// How far the log will be durable when the journal writes in progress have ended; at or beyond `reached`.
    private volatile Position begun;

    /// The log's current truncation generation. A position from an earlier generation is invalid.
    private volatile long generation;

    /// The journal's reset count when this log was last journaled. Guarded by the journal's monitor.
    private long journaledAfter = NEVER;

    /// The list of a journal half that `listed` was last added to. This spares the journal a lookup for each log
    /// in each group commit. Guarded by the journal's monitor.
    private @Nullable List<Segment> listedIn;

    private @Nullable Segment listed;

    /// A byte position in the segment that starts at `segmentBase`; it includes all earlier segments.
    /// `writtenBytes` is how much the log had written since it was opened.
    public record Position(long generation, long segmentBase, int position, long writtenBytes) {}

    public DurableMark(Position recovered) {
        reached = recovered;
        begun = recovered;
        generation = recovered.generation;
    }

    /// Everything up to `further` is durable. An older position is ignored.
    public synchronized void advance(Position further) {
        if (further.writtenBytes >= reached.writtenBytes) reached = further;
        onWriteBegun(further);
    }

    public synchronized void onWriteBegun(Position further) {
        if (further.writtenBytes >= begun.writtenBytes) begun = further;
    }

    public Position begun() {
        return begun;
    }

    public Position reached() {
        return reached;
    }

    public long generation() {
        return generation;
    }

    /// Call before the files are truncated.
    public void onTruncation(long newGeneration) {
        generation = newGeneration;
    }

    void onListedIn(List<Segment> list, Segment segment) {
        listedIn = list;
        listed = segment;
    }

    @SuppressWarnings("ReferenceEquality") // Each turn of a half has a list of its own.
    boolean isListedIn(List<Segment> list, Segment segment) {
        return listedIn == list && listed == segment;
    }

    void onJournaled(long resets) {
        journaledAfter = resets;
    }

    boolean isJournaledAfter(long resets) {
        return journaledAfter == resets;
    }
}

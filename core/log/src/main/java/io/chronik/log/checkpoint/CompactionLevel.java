package io.chronik.log.checkpoint;

/// How far a log is compacted, by itself or by the replicas that it was copied from (`docs/design/log.md`). It says
/// whether parts of two replicas may be combined: a record from one must not lose its tombstone or marker to the other.
///
/// @param purgedEndOffset tombstones and transaction markers may be missing below it
/// @param dedupedEndOffset the log has no record that a record or a marker below it replaces, deletes or aborts. While
///     a follower copies the compacted part of its leader, both offsets can be beyond its end.
/// @param usedEndOffset no record or marker from here on has caused the removal of a record. It stays if an unclean
///     election loses those offsets, because the records that they have removed do not come back.
public record CompactionLevel(long purgedEndOffset, long dedupedEndOffset, long usedEndOffset) {
    public static final CompactionLevel NONE = new CompactionLevel(0, 0);
    /// The level of no batches at all, which change no level.
    public static final CompactionLevel NEUTRAL = new CompactionLevel(0, Long.MAX_VALUE, 0);

    /// A level from an older release, which knows only these two offsets.
    public CompactionLevel(long purgedEndOffset, long dedupedEndOffset) {
        this(purgedEndOffset, dedupedEndOffset, Math.max(purgedEndOffset, dedupedEndOffset));
    }

    /// The level of a log that has parts of both.
    public CompactionLevel mixedWith(CompactionLevel other) {
        return new CompactionLevel(
                Math.max(purgedEndOffset, other.purgedEndOffset),
                Math.min(dedupedEndOffset, other.dedupedEndOffset),
                Math.max(usedEndOffset, other.usedEndOffset));
    }

    /// Whether no record of one depends on a tombstone or marker that the other lacks.
    public boolean mixesWith(CompactionLevel other) {
        return purgedEndOffset <= other.dedupedEndOffset && other.purgedEndOffset <= dedupedEndOffset;
    }

    /// The level of the batches from `offset` on.
    public CompactionLevel from(long offset) {
        return new CompactionLevel(
                purgedEndOffset > offset ? purgedEndOffset : 0, Math.max(dedupedEndOffset, offset), usedEndOffset);
    }

    /// Whether the batches from `offset` on may be compacted.
    public boolean reachesBeyond(long offset) {
        return purgedEndOffset > offset || dedupedEndOffset > offset;
    }

    /// Whether records may be missing because of offsets from `offset` on. [#reachesBeyond] implies it.
    public boolean usesFrom(long offset) {
        return usedEndOffset > offset;
    }

    public CompactionLevel withUsedEnd(long offset) {
        return new CompactionLevel(purgedEndOffset, dedupedEndOffset, offset);
    }

    CompactionLevel below(long endOffset) {
        return new CompactionLevel(
                Math.min(purgedEndOffset, endOffset), Math.min(dedupedEndOffset, endOffset), usedEndOffset);
    }
}

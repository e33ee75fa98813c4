package io.chronik.log.segment;

/// What is known about a segment without access to its files. Retention decides from this alone, so it works the
/// same for a segment that is not on the local disk (`docs/design/log.md`).
public interface SegmentInfo {
    /// The offset after the segment's last batch.
    long nextOffset();

    int sizeBytes();

    /// The time of the newest record, for decisions that must not be made too early. A record without a timestamp
    /// has the time of its append. Returns -1 if the time is unknown.
    long newestMs();

    /// About when the last batch was appended, whatever its timestamps say.
    default long appendedMs() {
        return newestMs();
    }
}

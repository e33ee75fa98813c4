package io.chronik.links.mirror;

/// What the caller of a [PartitionMirror] must do next.
public sealed interface MirrorStep {
    /// Fetch from the source with `read_uncommitted`. The offset can be below the mirror's end.
    record Fetch(long offset) implements MirrorStep {}

    /// Request the source's earliest and latest offset, with `read_uncommitted`.
    record ListOffsets() implements MirrorStep {}

    /// Call [PartitionMirror#next] after the delay.
    record Wait(long delayMs) implements MirrorStep {}

    /// The partition cannot be mirrored any further. Its log holds only what was copied before the failure.
    record Stopped(MirrorFailure failure) implements MirrorStep {}

    /// The replica no longer leads in this epoch, or the mirror has been promoted.
    record Ended() implements MirrorStep {}
}

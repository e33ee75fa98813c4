package io.chronik.replication.append;

/// The result of a change that a link makes to its mirror.
public sealed interface MirrorResult {
    /// The change is in the leader's log, and is committed like any other append.
    record Done() implements MirrorResult {}

    /// The replica does not lead in the link's epoch, or the mirror has been promoted. Nothing was appended.
    record NotMirroring() implements MirrorResult {}

    /// The source's bytes are not valid batches that continue the log. Nothing was appended.
    record Invalid(String why) implements MirrorResult {}

    /// A write failed. Some of the first batches may have been appended.
    record StorageFailed(String message) implements MirrorResult {}
}

/// Group commit: makes the appends of all logs in a data directory durable with as few fsyncs as possible. It
/// relies on `disk`, `file` and `segment`, and sees a log only as a [SyncTask].
///
/// Start reading at [DiskSyncer] and its implementation, [GroupCommitSyncer]. Each group commit passes through a
/// chain of [SyncStrategy] objects:
///
/// - [JournaledSync] writes a small one to the [CommitJournal] (`docs/design/log.md`), which [JournalReplay]
///   reads after a crash. [JournaledBytes] reads it for tools.
/// - [AdaptiveSync] uses one `syncfs` for several files where that is reliable and faster
///   (`docs/design/log.md`).
/// - [ParallelSync] fsyncs each file.
///
/// On a slow disk, [OverlappedCommits] runs as many journal writes at once as the [OverlapPolicy] allows, and
/// [CommitRoute] finds out by trial whether the journal or the segment files are faster. In a cluster,
/// [CommitSpacing] combines small group commits while the CPUs are overloaded.
@NullMarked
package io.chronik.log.sync;

import org.jspecify.annotations.NullMarked;

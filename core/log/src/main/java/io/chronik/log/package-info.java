/// Partition storage: one log of Kafka record batches per partition, with group commit, recovery, retention and
/// compaction.
///
/// Start reading at [PartitionLog], which is what a partition can do with its log, and then at [SegmentedLog],
/// which implements it with the parts [LogRetention], [LogCompaction], [DamageRepair], [LogMirror] and [LogTiering].
/// [LogStore] opens the logs of a data directory. [SingleLog] opens a log that has a directory of its own, for the
/// metadata. All file access goes through [Disk][io.chronik.log.disk.Disk] and the syncer and background
/// threads come from [LogThreads], so the simulator can replace both.
///
/// This package assembles the packages below. Each of them uses only those listed before it.
///
/// | package | contents |
/// |---|---|
/// | `config` | topic configs, and the limits of a data directory |
/// | `disk` | the file system port, its real implementation, and Linux system calls |
/// | `space` | the owner of a directory's disk space |
/// | `batch` | the record batch format: parsing, validation, rewriting |
/// | `epoch` | the first offset of each leader epoch |
/// | `file` | a partition's directory, open segment files, and their tails in memory |
/// | `segment` | one segment, its indexes, and damaged ranges |
/// | `producer` | idempotence, transactions, and the last stable offset |
/// | `sync` | group commit and the commit journal |
/// | `checkpoint` | the files that shorten recovery |
/// | `read` | the snapshot that readers use, and reads by offset and timestamp |
/// | `cleaner` | retention and compaction |
/// | `repair` | rewriting a damaged segment |
/// | `recovery` | opening a log after a clean shutdown or a crash |
///
/// Other modules need only this package, `config`, `read`, `disk`, `space`, the syncer's interfaces in `sync`, and the
/// value types that these name. Other classes are public only because the log's own packages share them.
///
/// Segments that are not on the local disk belong behind two types (`docs/design/log.md`):
/// [ReadResult][io.chronik.log.read.ReadResult] for reads that complete later, and
/// [SegmentInfo][io.chronik.log.segment.SegmentInfo] for retention.
@NullMarked
package io.chronik.log;

import org.jspecify.annotations.NullMarked;

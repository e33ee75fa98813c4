/// The files that let a log open without scanning all its segments: the recovery point, the start offset, leader
/// epochs, and high watermarks. Except for the start offset, all of them can be rebuilt or safely lost. It relies
/// on `segment`, `producer` and `epoch`, whose state it stores.
///
/// Start reading at [LogCheckpoint], which is what recovery trusts. [CheckpointSchedule] decides when one is taken,
/// and [CheckpointWriter] writes it. After a clean shutdown, [ClosedLogs] holds the checkpoints of all logs in one
/// file.
@NullMarked
package io.chronik.log.checkpoint;

import org.jspecify.annotations.NullMarked;

/// Keeps the records that queues still need beyond their topic's retention: delayed records, recent dead letters,
/// and failed records that wait for their copy (ADR 0096).
///
/// Start reading at [QueueRetention]. [KeepRule] decides about a record.
@NullMarked
package io.chronik.queues.retention;

import org.jspecify.annotations.NullMarked;

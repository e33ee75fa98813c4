package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in queues, which the queue simulation must detect.
final class QueueMutants {
    private QueueMutants() {}

    static final List<Mutant> ALL = List.of(
            mutant(
                    "any member can acknowledge a record",
                    "Acknowledgements",
                    "run.firstOffset() > next || !run.isHeldBy(memberId)",
                    "run.firstOffset() > next"),
            mutant(
                    "a key is free before its record's end is stored",
                    "RecordLifecycle",
                    "new FinishedKey(journal.ticket(),",
                    "new FinishedKey(0,"),
            mutant(
                    "a record does not wait for its key",
                    "Intake",
                    "settings.keyOrder() ? keyHash : RecordScan.NO_KEY",
                    "RecordScan.NO_KEY"),
            mutant(
                    "the delivery limit allows one more attempt",
                    "RecordLifecycle",
                    "if (run.deliveryCount() >= settings.deliveryCountLimit()) {",
                    "if (run.deliveryCount() > settings.deliveryCountLimit()) {"),
            mutant(
                    "a record is given up as soon as its last attempt begins",
                    "RecordLifecycle",
                    "totals.add(Outcome.DELIVERED, run.count());",
                    "if (run.deliveryCount() + 1 >= settings.deliveryCountLimit()) {"
                            + " giveUp(run.withDeliveryCount(run.deliveryCount() + 1), Cause.DELIVERY_LIMIT); return; }",
                    7L),
            mutant(
                    "delayed records are due early",
                    "Waits",
                    "dueIndex.takeDue(dueMs)",
                    "dueIndex.takeDue(Math.max(dueMs, nowMs + 200))",
                    22L),
            mutant(
                    "a new leader forgets back-offs and due times",
                    "StoredRuns",
                    "if (range.notBeforeMs() == 0) return State.READY;",
                    "if (range.notBeforeMs() >= 0) return State.READY;",
                    143L),
            mutant(
                    "a new leader skips the records that were in flight",
                    "StoredRuns",
                    "if (range.firstOffset() > next) runs.add(",
                    "if (range.firstOffset() < 0) runs.add(",
                    1L),
            mutant("a failed state write is not repeated", "Journal", "changed.addAll(failed.changed());", "", 64L),
            mutant(
                    "an acknowledgement is confirmed before it is stored",
                    "ActivePartition",
                    "if (change.ticket() == 0) onDone",
                    "if (change.ticket() >= 0) onDone"),
            mutant(
                    "read_committed reads up to the high watermark",
                    "QueueConfig",
                    "view.lastStableOffset()",
                    "view.highWatermark()",
                    48L),
            mutant(
                    "a connection that the node closes uses an attempt",
                    "ShareSession",
                    "connection.closedByPeer() && ",
                    "",
                    19L),
            mutant(
                    "a share partition outlasts its leader epoch",
                    "Leadership",
                    "view.leading() && view.leaderEpoch() == leaderEpoch",
                    "true",
                    1L),
            mutant(
                    "a snapshot of the state leaves out the extension",
                    "StateShard",
                    "whole ? states.extensionOf(key).merge(change) : change",
                    "change",
                    22L),
            mutant(
                    "a repeated initialization erases the state",
                    "StateShard",
                    "StateTags.replacedEpochOf(request).orElse(storedEpoch) != storedEpoch",
                    "storedEpoch < 0",
                    7L),
            mutant(
                    "the state topic is never pruned",
                    "StateRecords",
                    "first = Math.min(first, entry.snapshotOffset());",
                    "first = 0;"),
            mutant(
                    "a dead letter is written with acks=1",
                    "LeaderRequest",
                    "setAcks((short) -1)",
                    "setAcks((short) 1)"),
            mutant(
                    "a record is archived although the dead-letter topic is closed",
                    "PartitionOutbox",
                    "onFailed(dead, new Obstacle(Obstacle.Scope.TOPIC, reason));",
                    "onWritten(new Letters.Batch(dead, org.apache.kafka.common.record.internal.MemoryRecords.EMPTY, 0, 0, false));",
                    3L));
}

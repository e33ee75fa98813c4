package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in transactions that the simulation must detect.
final class TransactionMutants {
    private TransactionMutants() {}

    static final List<Mutant> ALL = List.of(
            // ---- The coordinator ----
            mutant("the end of a transaction does not raise the epoch", "Transaction", """
                    raises && epoch < Short.MAX_VALUE ? (short) (epoch + 1) : epoch,""", "epoch,"),
            mutant(
                    "a new producer does not fence the one before it",
                    "InitProducer",
                    "known.withEpoch(known.epoch() + 1, last, timeoutMs, nowMs)",
                    "known.withEpoch(known.epoch(), last, timeoutMs, nowMs)"),
            mutant(
                    "a coordinator forgets the ends that the one before it has begun",
                    "TransactionShard",
                    "if (transaction.isEnding()) surroundings.ending.accept(id, transaction);",
                    "if (transaction.isEnding()) return;"),
            mutant(
                    "a coordinator does not watch what the one before it has left open",
                    "TransactionShard",
                    "else if (transaction.status() == Transaction.Status.ONGOING) watch(id, transaction);",
                    ""),
            mutant(
                    "a transaction whose time is over stays open",
                    "TransactionShard",
                    "if (now != null && now.isTimedOut(time.milliseconds())) surroundings.timeOut.accept(id, now);",
                    "if (now != null && now.isTimedOut(time.milliseconds())) return new CoordinatorResult<>(List.of());"),
            mutant(
                    "markers are written before the decision is committed",
                    "TransactionShard",
                    "var _ = committed.whenComplete((_, failure) -> {",
                    """
                    surroundings.ending.accept(id, next);
                    var _ = committed.whenComplete((_, failure) -> {"""),
            mutant(
                    "a new producer does not end what the one before it has open",
                    "InitProducer",
                    "return Abort.first(known, version, freshProducerId, nowMs);",
                    "return begin(known, freshProducerId, nowMs);"),
            mutant(
                    "a partition that joins later is forgotten",
                    "AddPartitions",
                    "&& known.partitions().containsAll(partitions);",
                    "&& partitions.size() > 0;"),
            new Mutant(
                    "a group that moves forgets how transactions have ended",
                    "PartitionReplay",
                    "if (batch.isControlBatch()) replayMarker(batch, record);",
                    "if (batch.isControlBatch()) continue;",
                    List.of()),
            new Mutant(
                    "a group that moves takes pending offsets for committed ones",
                    "PartitionReplay",
                    "coordinator.replay(record.offset(), batch.producerId(), batch.producerEpoch(), parsed);",
                    "coordinator.replay(record.offset(), -1L, (short) -1, parsed);",
                    List.of()),
            // ---- Between nodes ----
            mutant(
                    "a marker is lost",
                    "MarkerSender",
                    "default -> retry(partition, error);",
                    "default -> finish(partition);",
                    6L),
            mutant(
                    "all are told to abort",
                    "MarkerSender",
                    "end.commits() ? TransactionResult.COMMIT : TransactionResult.ABORT,",
                    "TransactionResult.ABORT,"),
            mutant(
                    "a partition lets in what the coordinator has refused",
                    "TransactionVerifier",
                    "? errors.getOrDefault(partition.id().topicPartition(), Errors.UNKNOWN_SERVER_ERROR)",
                    "? Errors.NONE"),
            // ---- The log ----
            mutant(
                    "readers are let up to the high watermark",
                    "ProducerStates",
                    "return unstable.lastStableOffset(startOffset, highWatermark);",
                    "return new LastStableOffset(highWatermark, LastStableOffset.NOT_BLOCKED);"),
            mutant(
                    "readers are let on by a marker that is not committed",
                    "UnstableTransactions",
                    "while (!ended.isEmpty() && ended.getFirst().markerOffset < highWatermark) ended.remove();",
                    "ended.clear();"),
            mutant(
                    "readers are not told of aborted transactions that reach into the next segment",
                    "AbortedIndex",
                    "if (snapshot[at + 3] >= toOffset) return false;",
                    "if (size > 0) return false;"),
            mutant(
                    "a restart forgets aborted transactions",
                    "IndexFiles",
                    "AbortedIndex.read(aborted.get(), seal.abortedEntries())));",
                    "new AbortedIndex()));"),
            mutant(
                    "a restart forgets what is open",
                    "ProducerSnapshotCodec",
                    "open.firstOffset() < 0 ? null : open);",
                    "null);"));
}

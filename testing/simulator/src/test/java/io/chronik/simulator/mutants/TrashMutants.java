package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in deleting, restoring and purging topics, which the simulation must detect.
final class TrashMutants {
    private TrashMutants() {}

    static final List<Mutant> ALL = List.of(
            mutant(
                    "a replica that was out of sync is restored into the ISR",
                    "RestoredPartitions",
                    "trashed.isr().stream().filter(complete::contains)",
                    "trashed.replicas().stream()"),
            mutant("a restore keeps the leader epoch", "TrashCommandApplier", "lastEpoch + 1", "lastEpoch"),
            mutant(
                    "a start quarantines trashed topics",
                    "ReplicaLifecycle",
                    "if (trashed.isNeeded(stored, image)) continue;",
                    "if (trashed.isNeeded(stored, image) && image.topic(stored.topicId()).isPresent()) continue;"),
            mutant(
                    "a purge leaves the files",
                    "TrashedReplicas",
                    "store.closed().delete(stored.topicId(), stored.partition());",
                    ""),
            mutant(
                    "an interrupted transaction is always aborted",
                    "RestoredTransactions",
                    "!outcome.commits()",
                    "true",
                    10L));
}

package io.chronik.simulator.mutants;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Reports a mutant whose text a refactoring has changed, without the minutes that [MutantsTest] takes. That compiles
/// each mutant, and fails if it cannot.
class MutantSourcesTest {
    @Test
    void everyMutantStillApplies() {
        assertAll(Stream.of(
                        Mutants.ALL,
                        TailMutants.ALL,
                        JournalMutants.ALL,
                        QueueMutants.ALL,
                        TierMutants.ALL,
                        LinkMutants.ALL,
                        AbsenceMutantsTest.mutants(),
                        AimedMutantsTest.mutants(),
                        BalancingMutantsTest.mutants(),
                        ClockMutantsTest.mutants(),
                        ElectionMutantsTest.mutants(),
                        HandOverMutantsTest.mutants(),
                        HoldMutantsTest.mutants(),
                        RecoveryMutantsTest.mutants(),
                        RepairMutantsTest.mutants(),
                        TrashMutantsTest.mutants())
                .flatMap(List::stream)
                .map(mutant -> () -> {
                    var _ = MutantSources.patched(mutant);
                }));
    }
}

package io.chronik.simulator.mutants;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Reports a mutant that a refactoring has broken, without the minutes that [MutantsTest] takes.
class MutantSourcesTest {
    @Test
    void everyMutantStillAppliesAndCompiles() {
        assertAll(Stream.of(Mutants.ALL, TailMutants.ALL, JournalMutants.ALL, QueueMutants.ALL, TierMutants.ALL)
                .flatMap(List::stream)
                .map(mutant -> () -> {
                    var _ = MutantCode.of(mutant);
                }));
    }
}

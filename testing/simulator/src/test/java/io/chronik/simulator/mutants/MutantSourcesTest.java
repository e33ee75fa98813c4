package io.chronik.simulator.mutants;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Reports a mutant whose text a refactoring has changed, without the minutes that [MutantsTest] takes. That compiles
/// each mutant, and fails if it cannot.
class MutantSourcesTest {
    @Test
    void everyMutantStillApplies() {
        assertAll(Stream.of(
                        MutantsTest.searches().map(MutantsTest.Search::mutant),
                        AimedMutantsTest.mutants().stream(),
                        Stream.concat(AbsenceMutantsTest.aimed().stream(), SpaceMutants.aimed().stream())
                                .map(aimed -> (Mutant) aimed.get()[0]))
                .flatMap(mutants -> mutants)
                .map(mutant -> () -> {
                    var _ = MutantSources.patched(mutant);
                }));
    }
}

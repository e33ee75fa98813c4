package io.chronik.metadata.controller.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NameCollisionsTest {
    @Test
    void allTopicsAreCandidatesOnlyIfTheSpellingsOutnumberThem() {
        Set<String> existing = new HashSet<>(Set.of("a_b.c", "d_e", "f.g"));
        for (int i = 0; i < 100; i++) existing.add("other." + i);

        assertThat(NameCollisions.candidates(List.of("a.b_c", "d.e", "f_g", "h"), existing))
                .containsExactly("a_b.c", "d_e", "f.g");
        assertThat(NameCollisions.candidates(List.of("a.".repeat(64)), existing))
                .hasSize(103);
    }
}

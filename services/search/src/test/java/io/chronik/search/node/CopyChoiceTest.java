package io.chronik.search.node;

import static io.chronik.search.message.IndexStatus.State.BUILDING;
import static io.chronik.search.message.IndexStatus.State.READY;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.search.message.IndexStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CopyChoiceTest {
    private static IndexCopy copy(String topic, int node, IndexStatus.State state, long lag, @Nullable String problem) {
        return new IndexCopy(
                new IndexStatus(topic, node, state, 0, 0, lag, 0, 0, 0, Optional.ofNullable(problem), List.of()),
                false);
    }

    private static IndexCopy ready(String topic, int node) {
        return copy(topic, node, READY, 0, null);
    }

    @Test
    void readyCopyBeatsBuildingAndStuckOnes() {
        assertThat(CopyChoice.choose(List.of(
                        copy("a", 1, BUILDING, 0, null),
                        copy("a", 2, READY, 0, "disk full"),
                        copy("a", 3, READY, 9, null))))
                .isEqualTo(Map.of(3, List.of("a")));
    }

    @Test
    void withoutAReadyCopyTheLeastLagWins() {
        assertThat(CopyChoice.choose(List.of(
                        copy("a", 1, BUILDING, 50, null), copy("a", 2, BUILDING, 5, null), IndexCopy.starting("a", 3))))
                .isEqualTo(Map.of(2, List.of("a")));
    }

    @Test
    void topicsShareAsFewNodesAsPossibleAndThoseWithoutACopyAreMissing() {
        assertThat(CopyChoice.choose(List.of(
                        ready("a", 1),
                        ready("a", 2),
                        ready("b", 2),
                        ready("c", 3),
                        IndexCopy.unavailable("d", 2, "down"))))
                .isEqualTo(Map.of(2, List.of("a", "b"), 3, List.of("c")));
    }
}

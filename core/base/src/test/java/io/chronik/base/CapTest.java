package io.chronik.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CapTest {
    private static final Cap PAGE = Cap.of("test.page", 100, 2);

    @Test
    void seedsGiveMostlyTheSmallestValueAndSometimesTheNormalOne() {
        assertThat(valuesOf(PAGE)).containsOnly(2, 3, 4, 5, 6, 7, 8, 100);
        assertThat(valuesOf(PAGE)).filteredOn(value -> value == 2).hasSizeBetween(400, 600);
    }

    @Test
    void splittingKeepsEveryItemInOrder() {
        Cap two = Cap.of("test.split", 2, 1);

        assertThat(two.split(List.of(1, 2, 3))).isEqualTo(List.of(List.of(1, 2), List.of(3)));
        assertThat(two.split(List.of())).isEmpty();
    }

    @Test
    void aValueDependsOnlyOnTheSeedAndTheName() {
        assertThat(valuesOf(PAGE))
                .isEqualTo(valuesOf(Cap.of("test.page", 100, 2)))
                .isNotEqualTo(valuesOf(Cap.of("test.other", 100, 2)));
    }

    @Test
    void noSeedRaisesACap() {
        assertThat(valuesOf(Cap.of("test.page", 3, 8))).containsOnly(3);
    }

    @Test
    void aSeedAppliesOnlyToItsThreadAndItsRun() {
        long seed = valuesOf(PAGE).indexOf(2);

        int elsewhere = Cap.withSeed(
                seed,
                () -> CompletableFuture.supplyAsync(PAGE::value, Thread::startVirtualThread)
                        .join());

        assertThat(elsewhere).isEqualTo(100);
        assertThat(PAGE.value()).isEqualTo(100);
    }

    @Test
    void theListenerHearsOnlyOfACapThatIsReached() {
        List<String> reached = new CopyOnWriteArrayList<>();
        var former = Cap.onReached(reached::add);
        try {
            assertThat(PAGE.isReachedBy(99)).isFalse();
            assertThat(PAGE.limit(100)).isEqualTo(100);
            assertThat(reached).doesNotContain("test.page");

            assertThat(PAGE.isReachedBy(100)).isTrue();
            assertThat(PAGE.limit(Long.MAX_VALUE)).isEqualTo(100);
            assertThat(reached).filteredOn("test.page"::equals).hasSize(2);
        } finally {
            Cap.onReached(former);
        }
    }

    private static List<Integer> valuesOf(Cap cap) {
        return LongStream.range(0, 1_000)
                .mapToObj(seed -> Cap.withSeed(seed, cap::value))
                .toList();
    }
}

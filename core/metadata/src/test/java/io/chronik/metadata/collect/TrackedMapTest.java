package io.chronik.metadata.collect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongBiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.pcollections.HashTreePMap;

class TrackedMapTest {
    private record Key(int id, AtomicInteger visits) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && key.id == id;
        }

        @Override
        public int hashCode() {
            visits.incrementAndGet();
            return id;
        }
    }

    @Test
    void anyTwoVersionsGiveWhatAScanGives() {
        Random random = new Random(1);
        ToLongBiFunction<Integer, Integer> weight = (_, value) -> value;
        List<TrackedMap<Integer, Integer>> versions = new ArrayList<>();
        versions.add(TrackedMap.of(HashTreePMap.empty()));
        for (int i = 0; i < 2_000; i++) {
            var parent = versions.get(Math.max(0, i - random.nextInt(2)));
            var other = versions.get(Math.max(0, i - random.nextInt(10)));
            int key = random.nextInt(100);
            boolean removes = random.nextInt(4) == 0;
            Map<Integer, Integer> expected = new HashMap<>(parent);
            if (removes) expected.remove(key);
            else expected.put(key, i);

            var next = removes ? parent.minus(key) : parent.plus(key, i);
            versions.add(next);

            assertThat(next).isEqualTo(expected);
            assertThat(next.sum(weight))
                    .isEqualTo(
                            expected.values().stream().mapToLong(value -> value).sum());
            assertThat(TrackedMap.changedKeys(other, next))
                    .hasSameElementsAs(IntStream.range(0, 100)
                            .filter(each -> !Objects.equals(other.get(each), expected.get(each)))
                            .boxed()
                            .toList());
        }
    }

    @Test
    void followingEachChangeTakesLinearWork() {
        AtomicInteger visits = new AtomicInteger();
        ToLongBiFunction<Key, String> weight = (key, _) -> key.hashCode();
        TrackedMap<Key, String> map = TrackedMap.of(HashTreePMap.empty());

        for (int i = 0; i < 4_000; i++) {
            var next = map.plus(new Key(i, visits), "value");
            assertThat(TrackedMap.changedKeys(map, next)).hasSize(1);
            assertThat(next.sum(weight)).isEqualTo(i * (i + 1L) / 2);
            map = next;
        }

        assertThat(visits).hasValueLessThan(4_000 * 60);
    }
}

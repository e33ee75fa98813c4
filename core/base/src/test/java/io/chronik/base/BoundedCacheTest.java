package io.chronik.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BoundedCacheTest {

    @Test
    void theLeastRecentlyUsedEntriesAreEvictedBeyondItsSize() {
        // Given
        BoundedCache<String, String> cache = new BoundedCache<>(10);
        cache.put("a", "A", 4);
        cache.put("b", "B", 4);
        cache.get("a");

        // When
        cache.put("c", "C", 4);

        // Then
        assertThat(Stream.of("a", "b", "c").map(cache::get)).containsExactly("A", null, "C");
    }
}

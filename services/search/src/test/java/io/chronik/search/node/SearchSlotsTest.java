package io.chronik.search.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.search.mapping.SearchRefused;
import org.junit.jupiter.api.Test;

class SearchSlotsTest {
    @Test
    void searchBeyondTheLimitIsRejectedAndAFailureFreesItsSlot() {
        SearchSlots slots = new SearchSlots(1, 0);

        assertThatThrownBy(() -> slots.run("a", () -> slots.run("a", () -> "second")))
                .isInstanceOfSatisfying(
                        SearchRefused.class, e -> assertThat(e.status()).isEqualTo(429));
        assertThat(slots.run("a", () -> "third")).isEqualTo("third");
    }
}

package io.chronik.links.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FirstCopyTest {
    @Test
    void itIsSafeForHalfOfTheLowestRetentionThatItHasSeen() {
        FirstCopy copy = new FirstCopy(true, 1_000);

        copy.onResponse(100, 1_049);
        assertThat(copy.isSafe()).isTrue();

        copy.onResponse(Long.MAX_VALUE, 1_050);
        assertThat(copy.isSafe()).isFalse();
    }

    @Test
    void aCopyThatAnotherLeaderHasBegunIsNeverSafe() {
        FirstCopy copy = new FirstCopy(false, 0);

        copy.onResponse(Long.MAX_VALUE, 0);

        assertThat(copy.isSafe()).isFalse();
    }
}

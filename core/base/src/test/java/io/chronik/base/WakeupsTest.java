package io.chronik.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WakeupsTest {
    private final List<String> events = new ArrayList<>();

    @Test
    void wakeupsRunInOrderWhenTheOutermostBatchEnds() {
        Wakeups.batch(() -> {
            Wakeups.submit(() -> {
                Wakeups.submit(() -> events.add("third"));
                events.add("first");
            });
            Wakeups.batch(() -> Wakeups.submit(() -> events.add("second")));
            events.add("work");
        });

        assertThat(events).containsExactly("work", "first", "second", "third");
    }

    @Test
    void aBatchDoesNotPostponeTheWakeupsOfOtherThreads() {
        Wakeups.batch(() -> {
            CompletableFuture.runAsync(
                            () -> Wakeups.submit(() -> events.add("other thread")),
                            task -> Thread.ofPlatform().start(task))
                    .join();
            events.add("work");
        });

        assertThat(events).containsExactly("other thread", "work");
    }

    @Test
    void failuresCancelNoWakeupAndEndTheBatch() {
        // Given
        Runnable failing = () -> {
            throw new IllegalStateException();
        };

        // When
        assertThatThrownBy(() -> Wakeups.batch(() -> {
                    Wakeups.submit(failing);
                    Wakeups.submit(() -> events.add("postponed"));
                    failing.run();
                }))
                .isInstanceOf(IllegalStateException.class);
        Wakeups.submit(() -> events.add("immediate"));

        // Then
        assertThat(events).containsExactly("postponed", "immediate");
    }
}

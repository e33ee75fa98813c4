package io.chronik.host.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LanesTest {
    @Test
    void aLongTaskGetsNoThreadUntilItHasWork() {
        AtomicInteger checks = new AtomicInteger();
        CompletableFuture<String> first = new CompletableFuture<>();
        try (Lanes lanes = new Lanes((_, failure) -> first.completeExceptionally(failure))) {
            lanes.everyOnOwnThread(
                    "long",
                    () -> 0,
                    () -> checks.incrementAndGet() >= 3,
                    () -> first.complete(Thread.currentThread().getName() + " after " + checks + " checks"));

            assertThat(first).succeedsWithin(Deadline.get()).isEqualTo("chronik-long-1 after 3 checks");
        }
    }

    @Test
    void periodicTasksGoOnDuringALongOne() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> checked = new CompletableFuture<>();
        try (Lanes lanes = new Lanes((_, failure) -> checked.completeExceptionally(failure))) {
            lanes.everyOnOwnThread("long", () -> 1, () -> true, () -> {
                begun.complete(null);
                checked.join();
            });
            assertThat(begun).succeedsWithin(Deadline.get());

            lanes.every(1, () -> checked.complete(null));

            assertThat(checked).succeedsWithin(Deadline.get());
        } finally {
            checked.complete(null);
        }
    }
}

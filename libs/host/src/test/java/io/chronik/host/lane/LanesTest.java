package io.chronik.host.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LanesTest {

    @Test
    void periodicTasksGoOnDuringALongOne() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> checked = new CompletableFuture<>();
        try (Lanes lanes = new Lanes((_, failure) -> checked.completeExceptionally(failure))) {
            lanes.everyOnOwnThread("long", 1, () -> {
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

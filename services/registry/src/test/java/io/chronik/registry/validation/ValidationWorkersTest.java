package io.chronik.registry.validation;

import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ValidationWorkersTest {

    private final CompletableFuture<Boolean> slowPayload = new CompletableFuture<>();

    @Test
    void aConnectionWithManySlowBatchesOccupiesOneThread() {
        try (ValidationWorkers workers = new ValidationWorkers("test-", 2)) {
            for (int i = 0; i < 5; i++) workers.of(1).execute(slowPayload::join);

            assertThat(runAsync(() -> {}, workers.of(2))).succeedsWithin(Deadline.get());
        } finally {
            slowPayload.complete(true);
        }
    }

    @Test
    void connectionsTakeTurns() {
        List<String> ran = new CopyOnWriteArrayList<>();
        try (ValidationWorkers workers = new ValidationWorkers("test-", 1)) {
            // Given
            workers.of(1).execute(slowPayload::join);
            workers.of(1).execute(() -> ran.add("second of 1"));
            CompletableFuture<Void> last = runAsync(() -> ran.add("third of 1"), workers.of(1));
            workers.of(2).execute(() -> ran.add("first of 2"));

            // When
            slowPayload.complete(true);

            // Then
            assertThat(last).succeedsWithin(Deadline.get());
            assertThat(ran).containsExactly("first of 2", "second of 1", "third of 1");
        }
    }
}

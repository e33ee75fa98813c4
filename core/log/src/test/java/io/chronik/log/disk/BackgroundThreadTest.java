package io.chronik.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackgroundThreadTest {
    @Test
    void closingRunsWhatWasSubmittedAndDropsTheRestWithoutAFailure() {
        // Given
        List<String> ran = new CopyOnWriteArrayList<>();
        BackgroundThread thread = new BackgroundThread("test");
        thread.execute(() -> ran.add("first"));
        thread.after(3_600_000, () -> ran.add("delayed"));
        thread.execute(() -> ran.add("second"));

        // When
        thread.close();
        thread.execute(() -> ran.add("late"));

        // Then
        assertThat(ran).containsExactly("first", "second");
    }

    @Test
    void aDeletionWaitsOnlyForTheNewestCheckpointOfItsOwnLog() {
        List<String> done = new ArrayList<>();
        CompletableFuture<Void> begin = new CompletableFuture<>();
        try (BackgroundThread thread = new BackgroundThread("test")) {
            thread.execute(begin::join);
            for (String round : List.of("old ", "new "))
                IntStream.range(0, 1_000).forEach(log -> thread.executeRoutine(log, () -> done.add(round + log)));
            thread.executeAfterRoutine(900, () -> done.add("deletion"));
            begin.complete(null);
        }

        assertThat(done.subList(0, 20)).containsSequence("new 900", "deletion");
        assertThat(done)
                .hasSizeLessThan(1_020)
                .filteredOn(task -> task.startsWith("new"))
                .hasSize(1_000);
    }
}

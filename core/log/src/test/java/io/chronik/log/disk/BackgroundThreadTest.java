package io.chronik.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
}

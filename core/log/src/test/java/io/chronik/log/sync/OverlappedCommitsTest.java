package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class OverlappedCommitsTest {
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final OverlappedCommits commits = new OverlappedCommits(
            Thread.ofPlatform().daemon().factory(),
            beginNs -> events.add("oldest " + beginNs),
            cause -> events.add(String.valueOf(cause.getMessage())));
    private final CompletableFuture<Boolean> firstSucceeds = new CompletableFuture<>();

    /// Returns when the second write has ended, and its thread is idle.
    private void overtake() {
        commits.begin(
                1,
                () -> {
                    if (!firstSucceeds.join()) throw new IOException("failed");
                },
                () -> events.add("ended 1"));
        CompletableFuture<Thread> second = new CompletableFuture<>();
        commits.begin(2, () -> second.complete(Thread.currentThread()), () -> events.add("ended 2"));
        Awaitility.await().until(() -> second.isDone() && second.join().getState() == Thread.State.TIMED_WAITING);
    }

    @Test
    void aCommitEndsOnlyAfterAllEarlierOnes() {
        overtake();
        assertThat(events).containsExactly("oldest 1");

        firstSucceeds.complete(true);

        assertThat(commits.awaitFewerThan(1)).isTrue();
        commits.close();
        assertThat(events).containsExactly("oldest 1", "ended 1", "oldest 2", "ended 2");
    }

    @Test
    void noCommitEndsAfterAnEarlierOneHasFailed() {
        overtake();

        firstSucceeds.complete(false);

        assertThat(commits.awaitFewerThan(1)).isFalse();
        commits.close();
        assertThat(events).containsExactly("oldest 1", "failed");
    }
}

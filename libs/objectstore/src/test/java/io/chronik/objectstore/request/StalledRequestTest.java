package io.chronik.objectstore.request;

import static io.chronik.objectstore.StoreContract.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.harness.Deadline;
import io.chronik.objectstore.StoreFailure.Kind;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StalledRequestTest {
    private final Semaphore blocker = new Semaphore(0);

    @AfterEach
    void unblock() {
        blocker.release(100);
    }

    @Test
    void aStalledRequestAndOneThatWaitsBehindItTimeOut() {
        try (Requests requests = new Requests(1, Duration.ofMillis(100), "Look.")) {
            AtomicBoolean ran = new AtomicBoolean();
            CompletableFuture<Void> stalled = requests.execute("stall", _ -> blocker.acquireUninterruptibly());
            CompletableFuture<Void> waiting = requests.execute("wait", _ -> ran.set(true));

            assertThat(failureOf(stalled))
                    .hasMessage("Cannot stall: the store was silent or too slow for 100 ms. Look.");
            assertThat(failureOf(waiting).kind()).isEqualTo(Kind.TIMEOUT);
            assertThat(ran).isFalse();
        }
    }

    @Test
    void progressExtendsTheDeadlineAndATrickleDoesNot() {
        StoreRequest request = new StoreRequest("read", new CompletableFuture<>(), Duration.ofHours(1));
        long firstNs = request.deadlineNs();

        request.onTransferred(256 * 1024 - 1);
        assertThat(request.deadlineNs()).isEqualTo(firstNs);
        request.onTransferred(1);
        assertThat(request.deadlineNs()).isNotEqualTo(firstNs);
    }

    /// An interrupt would close the segment file that an upload reads.
    @Test
    void closeAbortsARequestWithoutInterruptingItsThread() {
        Requests requests = new Requests(1, Duration.ofHours(1), "");
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        CompletableFuture<Void> stalled = requests.execute("stall", request -> {
            request.abortWith(blocker::release);
            blocker.acquireUninterruptibly();
            interrupted.complete(Thread.interrupted());
        });
        await().until(blocker::hasQueuedThreads);

        requests.close();

        assertThat(failureOf(stalled)).hasMessageContaining("closed");
        assertThat(interrupted).succeedsWithin(Deadline.get()).isEqualTo(false);
        assertThat(failureOf(requests.execute("start", _ -> {}))).hasMessageContaining("closed");
    }
}

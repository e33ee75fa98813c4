package io.chronik.registry.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.registry.state.RegistryState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CatchUpLoopTest {
    @Test
    void thoseWhoArriveDuringAnAttemptShareTheNextOne() throws InterruptedException {
        // Given an attempt that is under way
        Semaphore begun = new Semaphore(0);
        Semaphore mayEnd = new Semaphore(0);
        AtomicInteger attempts = new AtomicInteger();
        try (CatchUpLoop loop = new CatchUpLoop(confirms -> {
            if (confirms) {
                attempts.incrementAndGet();
                begun.release();
                mayEnd.acquireUninterruptibly();
            }
            return RegistryState.EMPTY;
        })) {
            CompletableFuture<RegistryState> first = loop.catchUp();
            begun.acquire();

            // When
            List<CompletableFuture<RegistryState>> later =
                    Stream.generate(loop::catchUp).limit(1_000).toList();
            mayEnd.release();
            first.join();
            begun.acquire();

            // Then the first attempt, which may have missed a change, has not served them
            assertThat(later).noneMatch(CompletableFuture::isDone);
            mayEnd.release();
            later.forEach(CompletableFuture::join);
            assertThat(attempts).hasValue(2);
        }
    }

    @Test
    void anAttemptWithoutALeaderIsRepeated() {
        AtomicInteger failuresLeft = new AtomicInteger(2);
        try (CatchUpLoop loop = new CatchUpLoop(_ -> {
            if (failuresLeft.getAndDecrement() > 0) {
                throw RegistryUnavailableException.noLeader("no leader");
            }
            return RegistryState.EMPTY;
        })) {
            assertThat(loop.catchUp().join()).isSameAs(RegistryState.EMPTY);
        }
    }

    @Test
    void closingFailsThoseWhoWait() {
        CatchUpLoop loop = new CatchUpLoop(_ -> {
            throw RegistryUnavailableException.noLeader("no leader");
        });
        CompletableFuture<RegistryState> waiting = loop.catchUp();

        loop.close();

        assertThatThrownBy(waiting::join).hasMessageContaining("shutting down");
    }
}

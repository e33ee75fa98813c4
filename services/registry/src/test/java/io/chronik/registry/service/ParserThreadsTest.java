package io.chronik.registry.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.registry.store.RegistryUnavailableException;
import io.chronik.registry.store.WaitDeadline;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class ParserThreadsTest {
    private final CompletableFuture<String> parsed = new CompletableFuture<>();
    private final Queue<String> outcomes = new ConcurrentLinkedQueue<>();

    @Test
    void onlyTheRequestBeyondTheQueueIsRejected() {
        int fitting = ParserThreads.THREADS + ParserThreads.MAX_WAITING;
        try (ParserThreads parsers = new ParserThreads();
                var requests = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i <= fitting; i++) requests.execute(() -> outcomes.add(request(parsers)));
                await().until(() -> !outcomes.isEmpty());
            } finally {
                parsed.complete("parsed");
            }
        }

        assertThat(outcomes.remove()).contains("too many requests wait");
        assertThat(outcomes).hasSize(fitting).containsOnly("parsed");
    }

    private String request(ParserThreads parsers) {
        try {
            return parsers.run("client", parsed::join, WaitDeadline.in(3_600_000));
        } catch (RegistryUnavailableException e) {
            return e.toString();
        }
    }
}

package io.chronik.console.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.http.protocol.HttpError;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class ClientPoolTest {
    private final ClientPool pool = new ClientPool(_ -> Map.of());
    private final CompletableFuture<Integer> read = new CompletableFuture<>();
    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();

    @Test
    void onlyTheReadOfTheWholeClusterBeyondTheQueueIsRejected() {
        int fitting = ClientPool.CLUSTER_READS + 64;
        try (var requests = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i <= fitting; i++) requests.execute(() -> statuses.add(request()));
                await().until(() -> !statuses.isEmpty());
            } finally {
                read.complete(200);
            }
        }

        assertThat(statuses.remove()).isEqualTo(429);
        assertThat(statuses).hasSize(fitting).containsOnly(200);
    }

    private int request() {
        try {
            return pool.inTurn("client", read::join);
        } catch (HttpError e) {
            return e.status();
        }
    }
}

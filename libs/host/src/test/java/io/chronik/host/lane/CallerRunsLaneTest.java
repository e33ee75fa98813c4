package io.chronik.host.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Lane;
import io.chronik.harness.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallerRunsLaneTest {
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final Lanes lanes = new Lanes((_, failure) -> failures.add(failure));
    private final Lane lane = lanes.lane("test");

    @AfterEach
    void close() {
        lanes.close();
    }

    @Test
    void anIdleLaneRunsOnTheCallerAndANestedEventAfterTheCurrentOne() {
        List<String> events = new ArrayList<>();

        lane.execute(() -> {
            lane.execute(() -> events.add("second"));
            lane.execute(() -> events.add("third"));
            events.add("first");
        });

        assertThat(events).containsExactly("first", "second", "third");
    }

    @Test
    void aLongQueueContinuesOnAWorkerInOrder() throws Exception {
        // Given
        List<Integer> events = new ArrayList<>();
        CompletableFuture<Thread> last = new CompletableFuture<>();

        // When
        lane.execute(() -> {
            IntStream.range(0, 1000).forEach(i -> lane.execute(() -> events.add(i)));
            lane.execute(() -> last.complete(Thread.currentThread()));
        });

        // Then
        assertThat(last.get(Deadline.ms(), TimeUnit.MILLISECONDS)).isNotSameAs(Thread.currentThread());
        assertThat(events).isEqualTo(IntStream.range(0, 1000).boxed().toList());
    }

    @Test
    void eventsOfManyThreadsRunOnceEachAndInTheOrderOfTheirThread() throws Exception {
        // Given
        int perThread = 50_000;
        int[] next = new int[4];
        int[] total = new int[1];
        List<Thread> threads = new ArrayList<>();

        // When
        for (int t = 0; t < next.length; t++) {
            int own = t;
            threads.add(Thread.ofPlatform()
                    .start(() -> IntStream.range(0, perThread)
                            .forEach(i -> lane.execute(() -> {
                                if (next[own] == i) next[own]++;
                                total[0]++;
                            }))));
        }
        for (Thread thread : threads) thread.join();
        CompletableFuture<Integer> counted = new CompletableFuture<>();
        lane.execute(() -> counted.complete(total[0]));

        // Then
        assertThat(counted.get(Deadline.ms(), TimeUnit.MILLISECONDS)).isEqualTo(next.length * perThread);
        assertThat(next).containsOnly(perThread);
    }

    @Test
    void aFailingEventIsReportedAndReleasesTheLane() {
        // Given
        RuntimeException failure = new IllegalStateException();
        List<String> events = new ArrayList<>();

        // When
        lane.execute(() -> {
            throw failure;
        });
        lane.execute(() -> events.add("next"));

        // Then
        assertThat(failures).containsExactly(failure);
        assertThat(events).containsExactly("next");
    }
}

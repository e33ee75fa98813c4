package io.chronik.search;

import static io.chronik.search.SearchCluster.ENABLED;
import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.memory.ChildMemory;
import io.chronik.api.memory.ProcessBudget.Child;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes, of which two keep each index. It is one story, because each search process takes seconds to start.
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class SearchFailoverTest {
    private static final int BATCH = 100;

    private final List<String> produced = new ArrayList<>();

    @Test
    void everyNodeFindsEachRecordOnceThroughFailures(@TempDir Path directory) {
        try (SearchCluster cluster = new SearchCluster(directory, 3, "chronik.search.copies=2")) {
            // Given
            cluster.nodes.createTopic("events", 3, ENABLED);
            produce(cluster);
            List<Integer> holders = cluster.http(1).copies("events").stream()
                    .map(copy -> Integer.valueOf(copy.substring(0, 1)))
                    .toList();
            assertThat(holders).hasSize(2);
            int first = holders.get(0);
            int second = holders.get(1);
            int other = 6 - first - second;
            eventually(() -> assertThat(cluster.http(other).copies("events"))
                    .containsExactly(first + ":READY:100", second + ":READY:100"));
            assertComplete(cluster, 1, 2, 3);
            assertThat(cluster.child(other)).isEmpty();

            // When a child is killed, no search fails, not even on its own node.
            ProcessHandle killed = cluster.child(first).orElseThrow();
            killed.destroyForcibly();
            // Its memory stays reserved until its successor runs.
            ChildMemory memory = cluster.nodes.context(first).cluster().memory().children();
            Set<Long> reserved = ConcurrentHashMap.newKeySet();
            var restarted = CompletableFuture.runAsync(
                    () -> eventually(() -> {
                        reserved.add(memory.reservedBytes(Child.SEARCH));
                        assertThat(cluster.child(first).orElseThrow()).isNotEqualTo(killed);
                    }),
                    Thread::startVirtualThread);
            assertComplete(cluster, first, other);
            produce(cluster);
            eventually(() -> assertThat(cluster.http(other).copies("events"))
                    .containsExactly(first + ":READY:200", second + ":READY:200"));
            restarted.join();
            assertThat(reserved).doesNotContain(0L);

            // When the other copy's node stops, the restarted child serves all searches.
            cluster.nodes.stop(second);
            assertThat(cluster.child(second)).isEmpty();
            produce(cluster);
            eventually(() -> assertComplete(cluster, first, other));
            assertThat(cluster.http(other).copies("events")).contains(second + ":UNAVAILABLE:0");

            // When search is disabled, the indexes go, also from the node that was down.
            cluster.set("events", "chronik.search.enable", "false");
            eventually(() -> assertThat(cluster.searchDirectory(first)).doesNotExist());
            assertThat(cluster.child(first)).isEmpty();
            eventually(() -> assertThat(memory.reservedBytes(Child.SEARCH)).isZero());
            assertThat(cluster.searchDirectory(second)).exists();
            cluster.nodes.start(second);
            eventually(() -> assertThat(cluster.searchDirectory(second)).doesNotExist());
            cluster.http(second).get("/events/_search").isError(404, "not enabled");
        }
    }

    @Test
    @Tag("nightly")
    void indexesOnDifferentNodesAreMergedAndMoveWithoutAGap(@TempDir Path directory) {
        try (SearchCluster cluster = new SearchCluster(directory, 3, "chronik.search.copies=1")) {
            // Given
            cluster.nodes.createTopic("events", 3, ENABLED);
            produce(cluster);
            int holder = holder(cluster, "events");
            int count = 0;
            do {
                cluster.nodes.createTopic("more" + ++count, 1, ENABLED);
            } while (holder(cluster, "more" + count) == holder);
            cluster.produce("more" + count, "{'n':1.5}", "{'n':1000}");
            eventually(() -> assertThat(cluster.http(1).count("*")).isEqualTo(BATCH + 2));

            // Then
            assertThat(cluster.http(1).get("/_search?sort=n&from=1&size=3").hits("/_source/n"))
                    .containsExactly("1", "1.5", "2");
            assertThat(cluster.http(2).get("/_mapping").ok().size()).isEqualTo(count + 1);
            cluster.http(3).post("/_search", "{'aggs':{}}").isError(400, "chronik.search.copies");

            // When the only copy's node is down, another one stands in until it is back.
            int asked = holder % 3 + 1;
            cluster.nodes.stop(holder);
            eventually(() -> assertComplete(cluster, asked));
            cluster.nodes.start(holder);
            List<String> during = new ArrayList<>();
            eventually(() -> {
                during.add(cluster.http(asked).get("/events/_count").text());
                assertThat(cluster.http(asked).copies("events")).containsExactly(holder + ":READY:100");
            });
            assertThat(during).allMatch(response -> response.startsWith("{\"count\":100,"));
        }
    }

    private static int holder(SearchCluster cluster, String topic) {
        return Integer.parseInt(cluster.http(1).copies(topic).getFirst().substring(0, 1));
    }

    private void produce(SearchCluster cluster) {
        List<String> numbers = IntStream.range(produced.size(), produced.size() + BATCH)
                .mapToObj(Integer::toString)
                .toList();
        cluster.produce(
                "events", numbers.stream().map(number -> "{'n':" + number + "}").toArray(String[]::new));
        produced.addAll(numbers);
    }

    private void assertComplete(SearchCluster cluster, int... nodes) {
        for (int node : nodes)
            assertThat(cluster.http(node)
                            .get("/events/_search?size=1000&sort=n")
                            .hits("/_source/n"))
                    .isEqualTo(produced);
    }
}

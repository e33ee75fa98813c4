package io.chronik.it.connect;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Service;
import io.chronik.it.node.TempDirs;
import io.chronik.it.transactions.Visible;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Distributed Kafka Connect with exactly-once sources copies a growing file into a topic, while its two workers
/// and the nodes are killed in turn.
@Tag("ecosystem")
class ConnectTest {
    private static final int NODES = 3;
    private static final int WORKERS = 2;
    private static final int ROUNDS = 8;
    private static final int LINES = 5_000;

    private final Path directory = TempDirs.create("chronik-it-connect");
    private final int firstPort = Ports.free(WORKERS);
    private final List<String> lines = new ArrayList<>();

    @Test
    void eachLineOfAFileIsInTheTopicOnce() throws IOException {
        Path file = Files.createFile(directory.resolve("lines.txt"));
        try (ClusterProcess cluster = ClusterProcess.of(NODES, directory).start()) {
            cluster.awaitHealthy(NODES);
            String topic = cluster.createTopic("lines", 1, NODES);
            List<Service> workers = IntStream.range(0, WORKERS)
                    .mapToObj(number -> worker(cluster, number))
                    .toList();
            try {
                workers.forEach(Service::start);
                create(topic, file, workers);
                for (int round = 0; round < ROUNDS; round++) {
                    write(file);
                    awaitMoreThan(round * LINES, cluster, topic, workers);
                    if (round % 2 == 0) {
                        Service worker = workers.get(round / 2 % WORKERS);
                        worker.kill();
                        worker.start();
                    } else {
                        int node = round / 2 % NODES + 1;
                        cluster.node(node).kill();
                        cluster.start(List.of(node));
                        cluster.awaitHealthy(NODES);
                    }
                }
                awaitMoreThan(ROUNDS * LINES - 1, cluster, topic, workers);
            } finally {
                workers.forEach(Service::close);
            }
            assertThat(Visible.values(cluster, topic, READ_COMMITTED)).containsExactly(lines);
        }
        TempDirs.delete(directory);
    }

    private Service worker(ClusterProcess cluster, int number) {
        return Worker.of(
                "org.apache.kafka.connect.cli.ConnectDistributed",
                directory,
                "worker-" + number,
                settings(cluster, firstPort + number));
    }

    private static Map<String, String> settings(ClusterProcess cluster, int port) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "bootstrap.servers", cluster.bootstrap(),
                "group.id", "connect",
                "exactly.once.source.support", "enabled",
                "key.converter", "org.apache.kafka.connect.storage.StringConverter",
                "value.converter", "org.apache.kafka.connect.storage.StringConverter",
                "listeners", "http://127.0.0.1:" + port,
                "plugin.discovery", "service_load",
                // What a killed worker had is taken over soon.
                "session.timeout.ms", "6000",
                "heartbeat.interval.ms", "1000",
                "scheduled.rebalance.max.delay.ms", "0"));
        for (String kind : List.of("config", "offset", "status")) {
            settings.put(kind + ".storage.topic", "connect-" + kind);
            settings.put(kind + ".storage.replication.factor", "-1");
        }
        return settings;
    }

    private void write(Path file) throws IOException {
        List<String> more = IntStream.range(0, LINES)
                .mapToObj(i -> "line " + (lines.size() + i))
                .toList();
        Files.write(file, more, StandardOpenOption.APPEND);
        lines.addAll(more);
    }

    private void create(String topic, Path file, List<Service> workers) {
        String connector = """
                {"name": "file", "config": {
                  "connector.class": "org.apache.kafka.connect.file.FileStreamSourceConnector",
                  "exactly.once.support": "required",
                  "file": "%s", "topic": "%s", "batch.size": "500"}}""".formatted(file, topic);
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + firstPort + "/connectors"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(connector))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            ClusterProcess.await("a worker that takes a connector")
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> {
                        HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
                        assertThat(answer.statusCode())
                                .as(() -> answer.body() + "\n" + Worker.tails(workers))
                                .isIn(201, 409); // Made now, or by a request whose answer was lost.
                    });
        }
    }

    private static void awaitMoreThan(int lines, ClusterProcess cluster, String topic, List<Service> workers) {
        ClusterProcess.await("more than " + lines + " lines in the topic")
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(Visible.values(cluster, topic, READ_COMMITTED).stream()
                                .mapToInt(List::size)
                                .sum())
                        .as(() -> Worker.tails(workers))
                        .isGreaterThan(lines));
    }
}

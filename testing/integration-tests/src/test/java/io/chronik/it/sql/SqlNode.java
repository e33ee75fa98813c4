package io.chronik.it.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Pages;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Prerequisites;
import io.chronik.it.node.TempDirs;
import io.chronik.protocol.Json;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;

/// An unsecured node with the PostgreSQL port, and a topic `orders` of three records, one per day from 2026-01-01.
final class SqlNode implements AutoCloseable {
    static final String ENDLESS = "SELECT sum(hash(i)) FROM range(1000000000000000) AS t(i)";

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Path directory = TempDirs.create("chronik-it-sql");
    private final int postgresPort = Ports.free(1);
    private final NodeProcess process = Nodes.quick(NodeProcess.in(directory));

    /// `settings` are `name=value`.
    SqlNode(String... settings) {
        process.set("chronik.sql.postgres.listener", "127.0.0.1:" + postgresPort)
                .set("chronik.storage.url", directory.resolve("store").toUri().toString())
                .set("chronik.sql.threads", "1");
        for (String setting : settings) process.set(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        process.start();
        try (var producer = Clients.producer(process)) {
            List<String> countries = List.of("DE", "FR", "a b");
            for (int id = 1; id <= 3; id++) {
                long timeMs = Instant.parse("2026-01-0" + id + "T00:00:30Z").toEpochMilli();
                String value = "{\"id\":%d,\"country\":\"%s\",\"amount\":%d.5,\"tags\":[\"x\"],\"to\":{\"zip\":%d}}"
                        .formatted(id, countries.get(id - 1), id, id);
                Clients.get(producer.send(new ProducerRecord<>("orders", 0, timeMs, "key-" + id % 2, value)));
            }
        }
    }

    NodeProcess process() {
        return process;
    }

    Map<String, Object> client() {
        return Map.of("bootstrap.servers", process.bootstrap());
    }

    Outcome query(String text) {
        return Outcome.of(client(), text);
    }

    String postgresUrl() {
        return "postgresql://127.0.0.1:" + postgresPort + "/chronik";
    }

    Connection connect(String options) throws SQLException {
        return DriverManager.getConnection("jdbc:" + postgresUrl() + "?user=ann&" + options);
    }

    static List<String> psql(String url, String... commands) {
        Prerequisites.program("psql");
        List<String> line = new ArrayList<>(List.of("psql", "-XAt", "-v", "ON_ERROR_STOP=1", url));
        for (String command : commands) line.addAll(List.of("-c", command));
        return line;
    }

    /// Without fields, it is a GET.
    HttpResponse<String> http(String path, Map<String, Object> fields) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + process.httpAddress() + path));
        if (!fields.isEmpty())
            request.header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(Json.line(fields)));
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    List<ProcessHandle> children() {
        return ProcessHandle.of(process.pid())
                .orElseThrow()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains("-Djava.library.path="))
                .toList();
    }

    /// Waits until this many queries have a child, and this many wait for one.
    void awaitQueries(int running, int queued) {
        eventually(() -> assertThat(Pages.get(process.httpAddress(), "/metrics")
                        .body()
                        .lines()
                        .filter(line -> line.startsWith("chronik_sql")))
                .contains(
                        "chronik_sql_running_queries " + running + ".0",
                        "chronik_sql_queued_queries " + queued + ".0"));
    }

    static void eventually(org.awaitility.core.ThrowingRunnable assertion) {
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    @Override
    public void close() {
        process.close();
        TempDirs.delete(directory);
    }
}

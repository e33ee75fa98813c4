package io.chronik.it.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import io.chronik.it.node.Pages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;

/// What clients read from a node that has opened or restored a sample of a release's features.
record FeatureContents(Node node, String httpAddress) {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern QUEUE_COUNT = Pattern.compile("(?m)^(?:WAITING|DELAYED) +(\\d+)");

    /// The samples after 56d5fe4 have an Iceberg table in each mode.
    private static final Map<String, Integer> TABLE_ROWS = Map.of("rides", 3, "drivers", 2);

    void assertEqualTo(String sample) throws Exception {
        JsonNode expected = JSON.readTree(Files.readString(Samples.DIRECTORY.resolve(sample + ".json")));
        ObjectNode seen = JSON.createObjectNode();
        ObjectNode schemas = seen.putObject("schemas");
        for (JsonNode subject : get("/subjects")) {
            JsonNode first = get("/subjects/" + subject.asText() + "/versions/1");
            schemas.putArray(subject.asText()).add(first.path("id")).add(first.path("schema"));
        }
        byte[] tiered = values("cold").getBytes(UTF_8);
        seen.put(
                "cold",
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(tiered)));
        seen.put("sql", sql("SELECT text, sum(n) AS n FROM notes GROUP BY 1 ORDER BY 1"));
        seen.put("dead", values("dlq.jobs"));
        // An index may be rebuilt.
        seen.set(
                "hits",
                Awaitility.await("the search hits")
                        .ignoreExceptions()
                        .until(
                                () -> get("/notes/_search?q=whale").at("/hits/total/value"),
                                expected.path("hits")::equals));
        ArrayNode queue = seen.putArray("queue");
        QUEUE_COUNT
                .matcher(chronik("group", "describe", "workers"))
                .results()
                .forEach(count -> queue.add(count.group(1)));

        assertThat((Object) seen).isEqualTo(expected);
        assertThat(waitingJobs()).containsExactly("waiting 1", "waiting 2");
        if (!sample.startsWith("56d5fe4")) assertTablesContinue();
    }

    private String sql(String query) throws IOException {
        Path result = Files.createTempFile("chronik-it-released", ".csv");
        try {
            chronik("sql", "-o", "csv", "-O", result.toString(), query);
            return Files.readString(result);
        } finally {
            Files.delete(result);
        }
    }

    private List<String> waitingJobs() {
        List<String> jobs = new ArrayList<>();
        Map<String, Object> config = Map.of("bootstrap.servers", node.bootstrap(), "group.id", "workers");
        try (var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("jobs"));
            Awaitility.await("the waiting jobs").pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(200)).forEach(job -> jobs.add(job.value()));
                return jobs.size() >= 2;
            });
        }
        return jobs;
    }

    /// Each Iceberg table has its rows, and takes one more.
    private void assertTablesContinue() {
        try (var producer = Clients.producer(node)) {
            for (String topic : TABLE_ROWS.keySet())
                Clients.get(producer.send(new ProducerRecord<>(topic, "new", "{\"n\": 9}")));
        }
        TABLE_ROWS.forEach((topic, rows) -> Awaitility.await("a new row in " + topic)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(rowsOf(topic)).isEqualTo(rows + 1)));
    }

    private int rowsOf(String topic) throws IOException {
        JsonNode table = get("/iceberg/v1/namespaces/chronik/tables/" + topic).path("metadata");
        JsonNode summary = table.path("snapshots")
                .valueStream()
                .filter(snapshot -> snapshot.path("snapshot-id").equals(table.path("current-snapshot-id")))
                .findFirst()
                .orElseThrow()
                .path("summary");
        return summary.path("total-records").asInt()
                - summary.path("total-position-deletes").asInt();
    }

    String values(String topic) {
        StringBuilder lines = new StringBuilder();
        try (var consumer = Clients.consumer(node, "fetch.max.wait.ms", 10)) {
            Clients.readAll(
                    consumer, topic, record -> lines.append(record.value()).append('\n'));
        }
        return lines.toString();
    }

    private JsonNode get(String path) throws IOException {
        return JSON.readTree(Pages.get(httpAddress, path).body());
    }

    private String chronik(String... arguments) {
        return Cli.run(node, arguments).expectSuccess().out();
    }
}

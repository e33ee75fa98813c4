package io.chronik.cli.schema;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.cli.SecuredNode;
import io.chronik.net.TestPorts;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.JsonObject;
import io.chronik.server.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the readers that keep state with a [FreshReader]. The even topics have Parquet copies,
/// and the odd ones Iceberg tables, which SQL reads too. `-Dtest.scale=N` runs N times as many rounds, and
/// `-Dtest.seed` others.
@Tag("slow")
class ReadersAgreeTest {
    private static final long SEED = Long.getLong("test.seed", 1);
    private static final int TOPICS = 4;
    private static final String SEARCH = " -c chronik.search.enable=";

    private final HttpClient http = HttpClient.newHttpClient();
    private final int httpPort = TestPorts.reserve();
    private final TestCluster cluster;
    private final FreshReader reader;
    private final Path rows;

    ReadersAgreeTest(@TempDir Path directory) {
        cluster = new TestCluster(
                directory.resolve("node"),
                1,
                "chronik.http.listener=127.0.0.1:" + httpPort,
                "chronik.sql.nice=0",
                "chronik.sql.parquet.settle.ms=100",
                "chronik.storage.url=file://" + directory.resolve("store"));
        reader = new FreshReader(cluster.properties());
        rows = directory.resolve("rows.jsonl");
    }

    @AfterEach
    void close() {
        http.close();
        cluster.close();
    }

    @Test
    void allReadersGiveTheSameValuesWhileSchemasSubjectsAndContextsChange() {
        try (var registry = new RegistryConnection(cluster.properties());
                var producer = new KafkaProducer<>(
                        cluster.properties(), new ByteArraySerializer(), new ByteArraySerializer())) {
            // Given
            Map<String, RandomSchemas> topics = new TreeMap<>();
            for (int i = 0; i < TOPICS; i++) {
                String copies = i % 2 == 0
                        ? " -c chronik.sql.parquet.enable=true"
                        : " -c chronik.iceberg.enable=true -c chronik.iceberg.commit.interval.ms=100";
                run("topic create t" + i + " -p 1" + SEARCH + true + copies).ok();
                topics.put("t" + i, new RandomSchemas(new RegistryClient(registry::send), "t" + i, SEED * 1_000 + i));
            }
            for (int round = 0; round < 3 * Integer.getInteger("test.scale", 1); round++) {
                topics.forEach((topic, schemas) -> {
                    for (int i = 0; i < 6; i++)
                        AdminResults.await(producer.send(new ProducerRecord<>(topic, schemas.payload())));
                });
                topics.forEach(this::assertAgreement);

                // When
                topics.forEach((topic, schemas) -> {
                    for (int i = 0; i < 4; i++) schemas.change();
                    schemas.settings().forEach((name, value) -> alter(topic, " -c " + name + "=" + value));
                });

                // Then
                topics.forEach(this::assertAgreement);
            }
            topics.forEach(this::assertRebuiltIndexIsEqual);
        }
    }

    private void assertAgreement(String topic, RandomSchemas schemas) {
        List<Map<String, Long>> typed = numbers(parsed(reader.typed(topic)));
        assertThat(numbers(queried(topic))).as("SQL on %s", schemas).isEqualTo(typed);
        List<Map<String, Long>> shown = numbers(parsed(reader.shown(topic)));
        eventually(() -> assertThat(numbers(inConsole(topic)))
                .as("the console on %s", schemas)
                .isEqualTo(shown));
        eventually(() -> assertThat(searched(topic)).as("search on %s", schemas).isEqualTo(sums(typed)));
    }

    private void assertRebuiltIndexIsEqual(String topic, RandomSchemas schemas) {
        // Another set of fields makes another index.
        alter(topic, " -c chronik.search.fields=y");
        eventually(() -> assertThat(searched(topic).keySet()).isSubsetOf("y"));
        alter(topic, " -c chronik.search.fields=*");
        assertAgreement(topic, schemas);
    }

    private SecuredNode.Result run(String words, Object... more) {
        return SecuredNode.run(cluster.properties(), words, more);
    }

    private void alter(String topic, String options) {
        run("topic alter " + topic + options).ok();
    }

    private static List<JsonObject> parsed(List<String> values) {
        return values.stream().map(JsonObject::parse).toList();
    }

    private List<JsonObject> queried(String topic) {
        // The exit code says whether some records are undecodable.
        var result = run("sql -O " + rows, "SELECT * EXCLUDE (_value) FROM " + topic + " ORDER BY _offset");
        assertThat(rows).as(result.err()).exists();
        try {
            List<String> lines = Files.readAllLines(rows);
            Files.delete(rows);
            return parsed(lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<JsonObject> inConsole(String topic) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + httpPort + "/v1/topics/" + topic + "/records?from=oldest&limit=500");
        HttpResponse<String> response =
                http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonObject.parse(response.body()).objects("records").stream()
                .map(record -> record.object("value"))
                .map(value -> value.find("schema").isPresent() ? value.object("text") : JsonObject.EMPTY)
                .toList();
    }

    /// The sum of each field that has any values.
    private Map<String, Long> searched(String topic) {
        String sums = RandomSchemas.FIELDS.stream()
                .map(field -> "\"%1$s\":{\"sum\":{\"field\":\"%1$s\"}}".formatted(field))
                .collect(Collectors.joining(","));
        JsonObject found = JsonObject.parse(
                        run("search " + topic + " -o json --body", "{\"size\":0,\"aggs\":{" + sums + "}}")
                                .ok())
                .object("aggregations");
        Map<String, Long> result = new TreeMap<>();
        for (String field : RandomSchemas.FIELDS)
            found.object(field)
                    .find("value")
                    .map(sum -> (long) Double.parseDouble(sum))
                    .filter(sum -> sum > 0)
                    .ifPresent(sum -> result.put(field, sum));
        return result;
    }

    private static List<Map<String, Long>> numbers(List<JsonObject> values) {
        List<Map<String, Long>> all = new ArrayList<>();
        for (JsonObject value : values) {
            Map<String, Long> numbers = new TreeMap<>();
            for (String field : RandomSchemas.FIELDS)
                value.find(field).ifPresent(text -> numbers.put(field, Long.valueOf(text)));
            all.add(numbers);
        }
        return all;
    }

    private static Map<String, Long> sums(List<Map<String, Long>> records) {
        Map<String, Long> sums = new TreeMap<>();
        records.forEach(record -> record.forEach((field, number) -> sums.merge(field, number, Long::sum)));
        return sums;
    }
}

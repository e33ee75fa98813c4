package io.chronik.it.sql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.record.Filter;
import io.chronik.admin.record.FilterMatcher;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaCache;
import io.chronik.harness.Deadline;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.registry.RegistryHttp;
import io.chronik.it.sql.RandomHistory.Field;
import io.chronik.protocol.Json;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.WireFormat;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every reader of a topic gets the values that the format's own library reads with the latest schema. The seeds are
/// `-Dit.records.seeds` from `-Dit.seed` on.
@Tag("node")
class TypedRecordsTest {
    private static final long FIRST_SEED = Long.getLong("it.seed", 0);
    private static final int SEEDS = Integer.getInteger("it.records.seeds", 1);
    private static final int VERSIONS = 4;
    private static final int RECORDS_PER_VERSION = 12;
    private static final int CONDITIONS = 6;

    /// @param records the leaves of each, by offset
    /// @param fields those that the library knows; a table also keeps the fields that were removed
    private record Case(String topic, List<SortedMap<String, String>> records, Set<String> fields) {
        List<SortedMap<String, String>> known(Stream<JsonNode> read) {
            return read.map(JsonValues::leaves)
                    .<SortedMap<String, String>>map(leaves -> {
                        leaves.keySet().removeIf(path -> !fields.contains(path.split("[.\\[]", 2)[0]));
                        return leaves;
                    })
                    .toList();
        }

        long count(Map.Entry<String, String> leaf) {
            return records.stream()
                    .filter(record -> leaf.getValue().equals(record.get(leaf.getKey())))
                    .count();
        }
    }

    @AutoClose
    private final SqlNode node = new SqlNode("chronik.sql.parquet.settle.ms=50");

    private final Random order = new Random(FIRST_SEED);

    @Test
    void allReadersAgreeWithTheLibrariesInAnyOrderAndAfterARestart() throws IOException {
        List<Case> cases = new ArrayList<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            for (LibraryFormat format : LibraryFormat.values()) cases.add(write(format, seed));
        }
        cases.forEach(this::checkConsumers);
        checkQueries(cases, false);

        try (Admin admin = Clients.admin(node.process())) {
            var enable =
                    new AlterConfigOp(new ConfigEntry("chronik.sql.parquet.enable", "true"), AlterConfigOp.OpType.SET);
            for (Case each : cases)
                Clients.get(admin.incrementalAlterConfigs(
                                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, each.topic), List.of(enable)))
                        .all());
        }
        awaitCopies(cases.size());
        checkQueries(cases, true);

        node.process().terminate();
        node.process().start();
        awaitCopies(cases.size());
        checkQueries(cases, true);
    }

    private Case write(LibraryFormat format, long seed) throws IOException {
        String topic = format.name().toLowerCase(Locale.ROOT) + "_" + seed;
        Random random = new Random(seed);
        RandomHistory history = new RandomHistory(random, VERSIONS);
        List<List<Field>> latest = history.versions.getLast();
        RegistryHttp registry = RegistryHttp.at(node.process().httpAddress());
        // The registry counts a removed nested message, and a property added to an open object, as incompatible.
        if (format != LibraryFormat.AVRO)
            registry.send("PUT", "/config/" + topic + "-value", "{\"compatibility\":\"NONE\"}")
                    .ok();
        List<SortedMap<String, String>> expected = new ArrayList<>();
        Set<String> fields = new HashSet<>();
        try (Admin admin = Clients.admin(node.process());
                var producer = Clients.byteProducer(node.process())) {
            Clients.get(admin.createTopics(
                            List.of(new NewTopic(topic, 1, (short) 1).configs(Map.of("chronik.search.enable", "true"))))
                    .all());
            for (List<List<Field>> version : history.versions) {
                int id = format == LibraryFormat.PLAIN
                        ? 0
                        : registry.send(
                                        "POST",
                                        "/subjects/" + topic + "-value/versions",
                                        Json.line(
                                                Map.of("schemaType", format.name(), "schema", format.schema(version))))
                                .ok()
                                .path("id")
                                .asInt();
                for (int i = 0; i < RECORDS_PER_VERSION; i++) {
                    int event = random.nextInt(version.size());
                    byte[] payload = format.write(version, event, field -> history.value(field.kind()));
                    Map<String, Object> read = format.read(version, latest, event, payload);
                    fields.addAll(read.keySet());
                    expected.add(JsonValues.leaves(JsonValues.parse(LibraryFormat.MAPPER.writeValueAsString(read))));
                    List<Integer> path = format == LibraryFormat.PROTOBUF ? List.of(event) : List.of();
                    byte[] value = id == 0
                            ? payload
                            : WireFormat.withPrefix(id, SchemaType.valueOf(format.name()), path, payload);
                    Clients.get(producer.send(new ProducerRecord<>(topic, value)));
                }
            }
        }
        return new Case(topic, expected, fields);
    }

    /// Some simple values that records have, outside of lists.
    private List<Map.Entry<String, String>> conditions(Case each) {
        List<Map.Entry<String, String>> leaves = each.records.stream()
                .flatMap(record -> record.entrySet().stream())
                .filter(leaf -> !leaf.getKey().contains("[") && !leaf.getValue().isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(leaves, order);
        return leaves.subList(0, CONDITIONS);
    }

    private Stream<String> consume(Case each, String... options) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of("consume", each.topic, "-b", node.process().bootstrap(), "-e", "-f", "%s\\n"));
        command.addAll(List.of(options));
        Command.Result result = Command.run(Deadline.get(), command);
        result.expectSuccess();
        return new String(result.out().getBytes(ISO_8859_1), UTF_8).lines();
    }

    private void checkConsumers(Case each) {
        assertThat(each.known(consume(each, "--typed").map(JsonValues::parse)))
                .as(each.topic)
                .isEqualTo(each.records);
        Map<String, Object> client = node.client();
        try (var consumer = Clients.byteConsumer(node.process());
                RegistryConnection registry = new RegistryConnection(client)) {
            TopicPartition partition = new TopicPartition(each.topic, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            var records = Clients.poll(consumer, each.records.size());
            var decoder = new RecordDecoder(new RegistryClient(registry::send), new SchemaCache(), () -> 0);
            for (var leaf : conditions(each)) {
                FilterMatcher filter = new FilterMatcher(Filter.parse("value." + leaf));
                assertThat(records.stream()
                                .filter(record -> filter.matches(record, decoder))
                                .count())
                        .as("%s: filter %s", each.topic, leaf)
                        .isEqualTo(each.count(leaf));
            }
        }
    }

    private void checkQueries(List<Case> cases, boolean isFromCopies) {
        List<Runnable> checks = new ArrayList<>();
        for (Case each : cases) {
            checks.add(() -> checkRows(each, isFromCopies));
            for (var leaf : conditions(each)) {
                checks.add(() -> assertThat(node.query("SELECT count(*) FROM %s WHERE %s = '%s'"
                                        .formatted(each.topic, leaf.getKey(), leaf.getValue()))
                                .rows())
                        .as("%s: SQL %s", each.topic, leaf)
                        .containsExactly(String.valueOf(each.count(leaf))));
                checks.add(() -> checkSearch(each, leaf));
            }
        }
        Collections.shuffle(checks, order);
        checks.forEach(Runnable::run);
    }

    private void checkRows(Case each, boolean isFromCopies) {
        String query = "SELECT to_json(t) FROM " + each.topic + " AS t ORDER BY _offset";
        JsonNode result =
                JsonValues.parse(node.http("/v1/sql", Map.of("query", query)).body());
        assertThat(each.known(result.path("rows").valueStream().map(row -> row.get(0))))
                .as("%s: %s", each.topic, result.path("error"))
                .isEqualTo(each.records);
        assertThat(result.at("/stats/parquetRecords").asInt())
                .as(each.topic)
                .isEqualTo(isFromCopies ? each.records.size() : 0);
    }

    /// A response that does not say that it is incomplete must be right.
    private void checkSearch(Case each, Map.Entry<String, String> leaf) {
        Map<String, Object> query = Map.of("query", Map.of("term", Map.of(leaf.getKey(), leaf.getValue())));
        JsonNode result = Awaitility.await()
                .pollDelay(Duration.ZERO)
                .until(
                        () -> JsonValues.parse(
                                node.http("/" + each.topic + "/_count", query).body()),
                        found -> found.has("count")
                                && !found.at("/chronik/incomplete").asBoolean()
                                && !found.at("/chronik/building").asBoolean());
        assertThat(result.get("count").asLong())
                .as("%s: search %s", each.topic, leaf)
                .isEqualTo(each.count(leaf));
    }

    private void awaitCopies(int topics) {
        SqlNode.eventually(() -> assertThat(
                        JsonValues.parse(node.http("/v1/sql/copies", Map.of()).body())
                                .path("topics"))
                .hasSize(topics)
                .allMatch(topic -> topic.path("caughtUp").asBoolean()));
    }
}

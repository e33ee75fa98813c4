package io.chronik.it.sql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.record.Filter;
import io.chronik.admin.record.FilterMatcher;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaCache;
import io.chronik.base.Cap;
import io.chronik.harness.Deadline;
import io.chronik.it.iceberg.TableReader;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.registry.RegistryHttp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// Every reader of a topic gets the values that the format's own library reads with the latest schema. The seeds are
/// `-Dit.records.seeds` from `-Dit.seed` on.
@Tag("node")
class TypedRecordsTest {
    private static final long FIRST_SEED = Long.getLong("it.seed", 0);
    private static final int SEEDS = Integer.getInteger("it.records.seeds", 1);
    private static final int CONDITIONS = 6;

    @AutoClose
    private final SqlNode node = new SqlNode("chronik.sql.parquet.settle.ms=50");

    private final Random order = new Random(FIRST_SEED);

    @Test
    void allReadersAgreeWithTheLibrariesInAnyOrderAndAfterARestart() throws IOException {
        List<RandomTopic> cases = topicOfEachFormatAndSeed();
        create(cases, _ -> Map.of("chronik.search.enable", "true"));
        for (int version = 0; version < RandomTopic.VERSIONS; version++) writeNextVersion(cases);
        cases.forEach(this::checkConsumers);
        checkQueries(cases, false);

        try (Admin admin = Clients.admin(node.process())) {
            var enable =
                    new AlterConfigOp(new ConfigEntry("chronik.sql.parquet.enable", "true"), AlterConfigOp.OpType.SET);
            for (RandomTopic each : cases)
                Clients.get(admin.incrementalAlterConfigs(
                                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, each.name), List.of(enable)))
                        .all());
        }
        awaitCopies(cases.size());
        checkQueries(cases, true);

        node.process().terminate();
        node.process().start();
        awaitCopies(cases.size());
        checkQueries(cases, true);
    }

    @Test
    void icebergTablesAgreeWithTheLibrariesAfterEachSchemaChange() throws IOException {
        TableReader reader = new TableReader(node.process());
        node.process().terminate();
        node.process()
                .jvm("-D" + Cap.SEED_PROPERTY + "=" + seedOfSmallestTableCaps())
                .start();
        List<RandomTopic> topics = topicOfEachFormatAndSeed();
        LibraryFormat[] formats = LibraryFormat.values();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++)
            topics.add(new RandomTopic(formats[Math.floorMod(seed, formats.length)], seed, true));
        create(
                topics,
                topic -> Map.of(
                        "chronik.iceberg.enable", "true",
                        "chronik.iceberg.mode", topic.isLatest ? "latest" : "append",
                        "chronik.iceberg.commit.interval.ms", "200",
                        "chronik.iceberg.rewrite.max.bytes", "0"));

        List<TableChecker> tables = topics.stream().map(TableChecker::new).toList();
        for (int version = 0; version < RandomTopic.VERSIONS; version++) {
            writeNextVersion(topics);
            JsonNode responses = JsonValues.parse(
                    reader.scans(tables.stream().map(TableChecker::request).toList()));
            assertAll(IntStream.range(0, tables.size())
                    .<Executable>mapToObj(i -> () -> tables.get(i).check(responses.required(i))));
        }
        tables.forEach(TableChecker::checkCoverage);
    }

    /// Tests can shrink caps only by a seed. The names are from the source, so that a new cap is included.
    private static long seedOfSmallestTableCaps() throws IOException {
        Pattern declaration = Pattern.compile("Cap\\.of\\(\\s*\"([^\"]+)\"");
        List<Cap> caps = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("../../services/iceberg/src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList())
                declaration
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(found -> caps.add(Cap.of(found.group(1), 1, 0)));
        }
        assertThat(caps).isNotEmpty();
        long seed = Long.getLong(Cap.SEED_PROPERTY, FIRST_SEED);
        while (Cap.withSeed(seed, () -> caps.stream().anyMatch(cap -> cap.value() > 0))) seed++;
        return seed;
    }

    private static List<RandomTopic> topicOfEachFormatAndSeed() {
        List<RandomTopic> topics = new ArrayList<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            for (LibraryFormat format : LibraryFormat.values()) topics.add(new RandomTopic(format, seed, false));
        }
        return topics;
    }

    private void create(List<RandomTopic> topics, Function<RandomTopic, Map<String, String>> settings) {
        try (Admin admin = Clients.admin(node.process())) {
            Clients.get(admin.createTopics(topics.stream()
                            .map(topic -> new NewTopic(topic.name, 1, (short) 1).configs(settings.apply(topic)))
                            .toList())
                    .all());
        }
    }

    private void writeNextVersion(List<RandomTopic> topics) throws IOException {
        RegistryHttp registry = RegistryHttp.at(node.process().httpAddress());
        try (var producer = Clients.byteProducer(node.process())) {
            for (RandomTopic topic : topics) topic.writeNextVersion(registry, producer);
        }
    }

    /// Some simple values that records have, outside of lists.
    private List<Map.Entry<String, String>> conditions(RandomTopic each) {
        List<Map.Entry<String, String>> leaves = each.records.stream()
                .flatMap(record -> record.entrySet().stream())
                .filter(leaf -> !leaf.getKey().contains("[") && !leaf.getValue().isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(leaves, order);
        return leaves.subList(0, CONDITIONS);
    }

    private Stream<String> consume(RandomTopic each, String... options) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of("consume", each.name, "-b", node.process().bootstrap(), "-e", "-f", "%s\\n"));
        command.addAll(List.of(options));
        Command.Result result = Command.run(Deadline.get(), command);
        result.expectSuccess();
        return new String(result.out().getBytes(ISO_8859_1), UTF_8).lines();
    }

    private void checkConsumers(RandomTopic each) {
        assertThat(consume(each, "--typed").map(JsonValues::parse).map(each::known))
                .as(each.name)
                .isEqualTo(each.records);
        Map<String, Object> client = node.client();
        try (var consumer = Clients.byteConsumer(node.process());
                RegistryConnection registry = new RegistryConnection(client)) {
            TopicPartition partition = new TopicPartition(each.name, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            var records = Clients.poll(consumer, each.records.size());
            var decoder = new RecordDecoder(new RegistryClient(registry::send), new SchemaCache(), () -> 0);
            for (var leaf : conditions(each)) {
                FilterMatcher filter = new FilterMatcher(Filter.parse("value." + leaf));
                assertThat(records.stream()
                                .filter(record -> filter.matches(record, decoder))
                                .count())
                        .as("%s: filter %s", each.name, leaf)
                        .isEqualTo(each.count(leaf));
            }
        }
    }

    private void checkQueries(List<RandomTopic> cases, boolean isFromCopies) {
        List<Runnable> checks = new ArrayList<>();
        for (RandomTopic each : cases) {
            checks.add(() -> checkRows(each, isFromCopies));
            for (var leaf : conditions(each)) {
                checks.add(() -> assertThat(node.query("SELECT count(*) FROM %s WHERE %s = '%s'"
                                        .formatted(each.name, leaf.getKey(), leaf.getValue()))
                                .rows())
                        .as("%s: SQL %s", each.name, leaf)
                        .containsExactly(String.valueOf(each.count(leaf))));
                checks.add(() -> checkSearch(each, leaf));
            }
        }
        Collections.shuffle(checks, order);
        checks.forEach(Runnable::run);
    }

    private void checkRows(RandomTopic each, boolean isFromCopies) {
        String query = "SELECT to_json(t) FROM " + each.name + " AS t ORDER BY _offset";
        JsonNode result =
                JsonValues.parse(node.http("/v1/sql", Map.of("query", query)).body());
        assertThat(result.path("rows").valueStream().map(row -> each.known(row.get(0))))
                .as("%s: %s", each.name, result.path("error"))
                .isEqualTo(each.records);
        assertThat(result.at("/stats/parquetRecords").asInt())
                .as(each.name)
                .isEqualTo(isFromCopies ? each.records.size() : 0);
    }

    /// A response that does not say that it is incomplete must be right.
    private void checkSearch(RandomTopic each, Map.Entry<String, String> leaf) {
        Map<String, Object> query = Map.of("query", Map.of("term", Map.of(leaf.getKey(), leaf.getValue())));
        JsonNode result = Awaitility.await()
                .pollDelay(Duration.ZERO)
                .until(
                        () -> JsonValues.parse(
                                node.http("/" + each.name + "/_count", query).body()),
                        found -> found.has("count")
                                && !found.at("/chronik/incomplete").asBoolean()
                                && !found.at("/chronik/building").asBoolean());
        assertThat(result.get("count").asLong())
                .as("%s: search %s", each.name, leaf)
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

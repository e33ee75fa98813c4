package io.chronik.sql.copies.node;

import static io.chronik.protocol.AdminResults.await;
import static io.chronik.server.TestCluster.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.scan.ClusterSource;
import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.api.client.Impersonation;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.server.TestCluster;
import io.chronik.sql.copies.query.CopiesRequest;
import io.chronik.sql.message.SqlClient;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlStats;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Real nodes with a directory as their object store. There are three, or one with `-Dtest.nodes=1`.
@Tag("nightly")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CopiesClusterTest {
    private static final int NODES = Integer.getInteger("test.nodes", 3);
    private static final long CACHE_BYTES = 400_000;

    private Path directory;
    private TestCluster cluster;

    private record Answer(List<String> rows, SqlStats stats) {}

    @BeforeAll
    void startCluster(@TempDir Path temporary) throws IOException {
        directory = temporary;
        cluster = new TestCluster(
                directory,
                NODES,
                "chronik.http.listener=127.0.0.1:{port}",
                "chronik.sql.parquet.settle.ms=300",
                "chronik.sql.parquet.cache.bytes=" + CACHE_BYTES,
                "chronik.storage.url="
                        + Files.createDirectory(directory.resolve("bucket")).toUri(),
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:ANONYMOUS");
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    @Test
    void copiesFollowTransactionsDeletionsDamageAndTheSetting() throws Exception {
        // Given
        cluster.createTopic("orders", 2, Map.of());
        try (var producer = cluster.producer(Map.of("transactional.id", "orders"))) {
            producer.initTransactions();
            for (int round = 0; round < 3; round++) {
                producer.beginTransaction();
                send(producer, "orders", 40 * round, 40);
                if (round == 1) producer.abortTransaction();
                else producer.commitTransaction();
            }
        }
        eventually(() -> assertThat(query("orders").rows()).hasSize(80));
        Answer fromLog = query("orders");
        assertThat(fromLog.stats().parquetRecords()).isZero();

        // When
        set("orders", ParquetCopies.ENABLE, "true");

        // Then
        Answer copied = assertCopied("orders");
        assertThat(copied.rows()).isEqualTo(fromLog.rows());
        assertThat(undecodable(copied)).isEqualTo(undecodable(fromLog)).isEqualTo(8);
        assertOthersCannotRead("orders");

        await(cluster.admin()
                .deleteRecords(Map.of(new TopicPartition("orders", 0), RecordsToDelete.beforeOffset(10)))
                .all());
        for (Answer after : List.of(query("orders"), assertCopied("orders"))) {
            assertThat(after.rows()).isEqualTo(fromLog.rows().subList(10, 80));
            assertThat(undecodable(after)).isEqualTo(6);
        }

        for (Path file : files("node-1/sql/copies")) {
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length / 4] ^= 1;
            Files.write(file, bytes);
        }
        assertThat(query("orders").rows()).isEqualTo(consumed("orders"));
        assertCopied("orders");

        set("orders", ParquetCopies.ENABLE, "false");
        assertNoCopiesRemain();
    }

    @Test
    void copiesFollowCompactionAndATopicThatIsCreatedAgain() throws Exception {
        // Given
        cluster.createTopic(
                "prices",
                2,
                Map.of(ParquetCopies.ENABLE, "true", "max.compaction.lag.ms", "1", "min.compaction.lag.ms", "0"));
        produce("prices", 0, 60);
        assertCopied("prices");

        // When
        set("prices", "cleanup.policy", "compact");
        eventually(() -> {
            for (int id = 1; id <= NODES; id++)
                cluster.context(id)
                        .cluster()
                        .replicas()
                        .maintenance()
                        .compactions()
                        .compact();
            assertThat(consumed("prices")).hasSize(14);
        });

        // Then
        assertThat(query("prices").rows()).isEqualTo(consumed("prices"));
        assertCopied("prices");

        await(cluster.admin().deleteTopics(List.of("prices")).all());
        cluster.createTopic("prices", 2, Map.of(ParquetCopies.ENABLE, "true"));
        produce("prices", 100, 10);
        assertThat(assertCopied("prices").rows()).hasSize(10);

        await(cluster.admin().deleteTopics(List.of("prices")).all());
        assertNoCopiesRemain();
    }

    @Test
    @DisabledIfSystemProperty(named = "test.nodes", matches = "1")
    void theBucketHasEachRecordOnceAfterAFailoverAndARestart() throws Exception {
        cluster.createTopic("events", 3, Map.of(ParquetCopies.ENABLE, "true"));
        produce("events", 0, 100);
        assertCopied("events");
        int leader = cluster.context(1)
                .image()
                .partition(new TopicPartition("events", 0))
                .orElseThrow()
                .leader();

        produce("events", 100, 100);
        cluster.stop(leader);
        produce("events", 200, 100);
        eventually(() -> assertThat(inBucket("events")).hasSize(300));
        cluster.start(leader);

        assertThat(assertCopied("events").rows()).hasSize(300);
        await(cluster.admin().deleteTopics(List.of("events")).all());
        assertNoCopiesRemain();
    }

    @Test
    void queriesAndTheBucketHaveAllOfATopicThatIsLargerThanTheCache() throws Exception {
        // Given
        cluster.createTopic("clicks", 2, Map.of());
        produce("clicks", 0, 200_000);

        // When
        set("clicks", ParquetCopies.ENABLE, "true");
        awaitCaughtUp("clicks");
        produce("clicks", 200_000, 100);
        await(cluster.admin()
                .deleteRecords(Map.of(new TopicPartition("clicks", 0), RecordsToDelete.beforeOffset(10)))
                .all());
        awaitCaughtUp("clicks");

        // Then
        Answer answer = query("clicks");
        assertThat(answer.rows()).isEqualTo(consumed("clicks")).isEqualTo(inBucket("clicks"));
        assertThat(answer.stats().parquetRecords()).isBetween(1L, 150_000L);
        assertThat(files("node-1/sql/copies").stream()
                        .mapToLong(file -> file.toFile().length())
                        .sum())
                .isLessThanOrEqualTo(CACHE_BYTES);
        await(cluster.admin().deleteTopics(List.of("clicks")).all());
        assertNoCopiesRemain();
    }

    private void awaitCaughtUp(String topic) {
        for (int id = 1; id <= NODES; id++) {
            int node = id;
            eventually(() -> assertThat(get(node, "/v1/sql/copies")).contains("\"" + topic + "\",\"caughtUp\":true"));
        }
    }

    /// Waits until the copies have caught up, and compares them with what a consumer gets.
    private Answer assertCopied(String topic) throws Exception {
        List<String> expected = consumed(topic);
        awaitCaughtUp(topic);
        Answer answer = query(topic);
        assertThat(answer.rows()).isEqualTo(expected);
        assertThat(answer.stats().parquetRecords()).isEqualTo(expected.size());
        assertThat(inBucket(topic)).isEqualTo(expected);
        assertThat(get(1, "/metrics")).contains("chronik_sql_parquet_files{topic=\"" + topic + "\"}");
        return answer;
    }

    private void assertOthersCannotRead(String topic) {
        var eve = new Impersonation(new KafkaPrincipal("User", "eve"), InetAddress.getLoopbackAddress(), "test");
        Map<String, Object> properties = cluster.context(1).cluster().client().clientProperties(eve);
        Uuid id = cluster.context(1).image().topic(topic).orElseThrow().id();
        try (var client = new ExtensionClient(properties)) {
            var request = new CopiesRequest.FindCopies(id, List.of(new PartitionRange(0, 0, 100)));
            assertThatThrownBy(() -> client.send(CopiesRequest.EXTENSION, request))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
        assertThatThrownBy(() -> query(properties, topic)).hasMessageContaining("NOT_AUTHORIZED");
    }

    private void assertNoCopiesRemain() {
        eventually(() -> {
            for (int id = 1; id <= NODES; id++)
                assertThat(directory.resolve("node-" + id + "/sql/copies")).isEmptyDirectory();
            assertThat(files("bucket")).isEmpty();
            assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(thread -> thread.getName().equals("chronik-sql-copies"));
        });
    }

    private void set(String topic, String setting, String value) {
        var change = new AlterConfigOp(new ConfigEntry(setting, value), AlterConfigOp.OpType.SET);
        await(cluster.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all());
    }

    private void produce(String topic, int first, int count) {
        try (var producer = cluster.producer(Map.of())) {
            send(producer, topic, first, count);
        }
    }

    private static void send(KafkaProducer<String, String> producer, String topic, int first, int count) {
        for (int n = first; n < first + count; n++) {
            var _ = producer.send(
                    new ProducerRecord<>(topic, n % 2, "k" + n % 7, n % 10 == 4 ? "broken" : "{\"n\":" + n + "}"));
        }
        producer.flush();
    }

    private static String select(String table) {
        return "SELECT concat_ws(' ', _partition, _offset, _key, coalesce('{\"n\":' || n || '}', _value)) FROM " + table
                + " ORDER BY _partition, _offset";
    }

    private Answer query(String topic) {
        return query(cluster.properties(1), topic);
    }

    private static Answer query(Map<String, Object> properties, String topic) {
        List<String> rows = new ArrayList<>();
        try (SqlClient client = new SqlClient(properties);
                SqlClient.Result result = client.query(SqlQuery.of(select(topic)))) {
            while (true) {
                SqlPage page = result.next();
                assertThat(page.error()).isEmpty();
                page.rowStream().forEach(row -> rows.add(String.valueOf(row.getFirst())));
                if (page.isLast()) return new Answer(rows, page.stats());
            }
        }
    }

    private static long undecodable(Answer answer) {
        return answer.stats().topics().getFirst().undecodableRecords();
    }

    private List<String> consumed(String name) {
        List<String> rows = new ArrayList<>();
        try (TopicSource source = new ClusterSource(cluster.properties())) {
            ScannedTopic topic = source.find(name).orElseThrow();
            for (PartitionRange range : source.ranges(topic, topic.partitions())) {
                for (PartitionRange rest = range; !rest.isEmpty(); ) {
                    CommittedRecords cursor = source.read(topic, rest, 1 << 20);
                    while (cursor.next())
                        rows.add(range.partition() + " " + cursor.offset() + " " + UTF_8.decode(cursor.key()) + " "
                                + UTF_8.decode(cursor.value()));
                    rest = rest.from(cursor.nextOffset());
                }
            }
        }
        return rows;
    }

    private List<String> inBucket(String topic) throws SQLException {
        String glob = directory.resolve("bucket/parquet/" + topic) + "/*/*.parquet";
        List<String> rows = new ArrayList<>();
        try (java.sql.Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(
                        select("read_parquet('" + glob + "') WHERE kafka_partition = _partition"))) {
            while (result.next()) rows.add(result.getString(1));
        }
        return rows;
    }

    private List<Path> files(String under) throws IOException {
        try (Stream<Path> all = Files.walk(directory.resolve(under))) {
            return all.filter(path -> path.toString().endsWith(".parquet")).toList();
        }
    }

    private String get(int node, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + cluster.node(node).httpAddress().orElseThrow() + path);
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }
}

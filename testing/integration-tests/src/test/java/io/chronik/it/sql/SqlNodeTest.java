package io.chronik.it.sql;

import static io.chronik.it.sql.SqlNode.ENDLESS;
import static io.chronik.it.sql.SqlNode.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.it.fault.files.Harm;
import io.chronik.it.node.Clients;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.holds.HoldsRequest;
import io.chronik.protocol.holds.TopicHolds;
import io.chronik.sql.message.SqlClient;
import io.chronik.sql.message.SqlError.Kind;
import io.chronik.sql.message.SqlQuery;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a query reads, and what happens when it or its client misbehaves. The node runs one query at a time, and has no
/// console.
@Tag("node")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SqlNodeTest {
    private static final String COUNT = "SELECT count(*) FROM orders";

    private final SqlNode node = new SqlNode(
            "log.retention.ms=-1",
            "chronik.console=off",
            "chronik.storage.upload.interval.ms=100",
            "chronik.sql.memory.bytes=" + (512 << 20),
            "chronik.sql.max.concurrent.queries=1",
            "chronik.sql.max.queued.queries=1");

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    @Order(1)
    void theFirstQueryStartsAChildThatLaterOnesReuse() {
        assertThat(node.children()).isEmpty();

        assertThat(node.query(COUNT).rows()).containsExactly("3");
        List<ProcessHandle> first = node.children();
        assertThat(node.query("SELECT sum(amount) FROM orders").rows()).containsExactly("7.5");

        assertThat(node.children()).hasSize(1).isEqualTo(first);
    }

    @Test
    void aQuerySeesTheRecordThatWasJustAcknowledged() {
        try (var producer = Clients.producer(node.process())) {
            for (int n = 1; n <= 5; n++) {
                Clients.get(producer.send(new ProducerRecord<>("fresh", "{\"n\":" + n + "}")));

                assertThat(node.query("SELECT count(*), max(n) FROM fresh").rows())
                        .containsExactly(n + "|" + n);
            }
        }
    }

    @Test
    void onlyCommittedRecordsAreReadAlsoFromTheObjectStore() {
        TopicPartition partition = new TopicPartition("tiered", 0);
        try (Admin admin = Clients.admin(node.process());
                var producer = Clients.producer(node.process(), "transactional.id", "t")) {
            // Given three committed and three aborted records that are only in the store
            Clients.get(admin.createTopics(List.of(new NewTopic("tiered", 1, (short) 1)
                            .configs(Map.of("remote.storage.enable", "true", "local.retention.ms", "1"))))
                    .all());
            producer.initTransactions();
            for (int n = 0; n < 6; n++) {
                producer.beginTransaction();
                Clients.get(producer.send(new ProducerRecord<>("tiered", "{\"n\":" + n + "}")));
                if (n % 2 == 0) producer.abortTransaction();
                else producer.commitTransaction();
            }
            eventually(() -> assertThat(Clients.get(admin.listOffsets(Map.of(partition, OffsetSpec.earliestLocal()))
                                    .partitionResult(partition))
                            .offset())
                    .isEqualTo(12));

            // When a transaction is open
            producer.beginTransaction();
            Clients.get(producer.send(new ProducerRecord<>("tiered", "{\"n\":7}")));

            // Then
            String query = "SELECT n FROM tiered ORDER BY n";
            assertThat(node.query(query).rows()).containsExactly("1", "3", "5");
            producer.commitTransaction();
            eventually(() -> assertThat(node.query(query).rows()).containsExactly("1", "3", "5", "7"));
        }
    }

    @Test
    void killingTheChildCostsOneQuery() {
        node.query(COUNT).rows();
        try (SqlClient first = new SqlClient(node.client());
                SqlClient second = new SqlClient(node.client())) {
            SqlClient.Result running = started(first, ENDLESS);
            SqlClient.Result queued = started(second, COUNT);

            assertThat(node.children()).singleElement().matches(ProcessHandle::destroyForcibly);

            assertThat(Outcome.read(running).failure(Kind.ENGINE)).contains("killed by signal 9");
            assertThat(Outcome.read(queued).rows()).containsExactly("3");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDamagedLibraryIsReplacedBeforeTheNextQuery(Harm harm) throws IOException {
        node.query(COUNT).rows();
        Path library = node.process().dataDir().resolve("sql/library/libduckdb_java.so");
        int intact = Arrays.hashCode(Files.readAllBytes(library));

        harm.applyTo(library, new byte[0]);

        assertThat(node.query(COUNT).rows()).containsExactly("3");
        assertThat(Arrays.hashCode(Files.readAllBytes(library))).isEqualTo(intact);
    }

    @Test
    void retentionWaitsForARunningQuery() {
        TopicPartition partition = new TopicPartition("expiring", 0);
        try (Admin admin = Clients.admin(node.process());
                var producer = Clients.producer(node.process());
                SqlClient client = new SqlClient(node.client());
                ExtensionClient holds = new ExtensionClient(node.client())) {
            // Given
            Clients.get(producer.send(new ProducerRecord<>("expiring", "{\"n\":1}")));
            SqlClient.Result running = started(client, "SELECT sum(n + i) FROM expiring, range(1000000000000) AS t(i)");
            Supplier<List<TopicHolds.HeldRecords>> held =
                    () -> holds.send(HoldsRequest.extension(), new HoldsRequest("expiring"))
                            .holds();
            eventually(() -> assertThat(held.get()).isNotEmpty());

            // When
            Clients.get(admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, "expiring"),
                            List.of(new AlterConfigOp(new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET))))
                    .all());

            // Then
            eventually(() -> assertThat(held.get())
                    .singleElement()
                    .matches(hold -> hold.kind().equals("query") && hold.expiredBytes() > 0));
            running.close();
            eventually(() -> assertThat(Clients.get(admin.listOffsets(Map.of(partition, OffsetSpec.earliest()))
                                    .partitionResult(partition))
                            .offset())
                    .isOne());
        }
    }

    @Test
    void anEndlessQueryTimesOut() {
        assertThat(Outcome.of(node.client(), ENDLESS, 300).failure(Kind.TIMEOUT))
                .contains("300 ms");
        node.awaitQueries(0, 0);
    }

    /// DuckDB's own limit does not cover the first query.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT md5(repeat('x', 2000000000 + id::INT)) FROM orders",
                "SELECT len(list(i)) FROM range(1000000000) AS t(i)"
            })
    void aQueryThatNeedsTooMuchMemoryFailsAlone(String query) {
        assertThat(node.query(query).failure(Kind.OUT_OF_MEMORY)).contains("chronik.sql.memory.bytes");
        assertThat(node.query(COUNT).rows()).containsExactly("3");
    }

    @Test
    void aFullQueueRejectsAQuery() {
        try (SqlClient first = new SqlClient(node.client());
                SqlClient second = new SqlClient(node.client())) {
            SqlClient.Result running = started(first, ENDLESS);
            SqlClient.Result queued = started(second, COUNT);
            node.awaitQueries(1, 1);

            assertThat(node.query(COUNT).failure(Kind.BUSY)).contains("chronik.sql.max.queued.queries");
            assertThat(post(COUNT).statusCode()).isEqualTo(429);

            running.cancel();
            Outcome.read(running).failure(Kind.CANCELLED);
            assertThat(Outcome.read(queued).rows()).containsExactly("3");
        }
    }

    @Test
    void aQueryEndsWhenItsClientGoesAway() throws Exception {
        try (SqlClient client = new SqlClient(node.client())) {
            started(client, ENDLESS);
            node.awaitQueries(1, 0);
        }
        node.awaitQueries(0, 0);

        for (String query : List.of(ENDLESS, "FROM range(1000000000000000)")) {
            try (Socket socket =
                    new Socket(node.process().host(), node.process().httpPort())) {
                String body = "{\"query\":\"" + query + "\"}";
                socket.getOutputStream()
                        .write(
                                ("POST /v1/sql HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: "
                                                + body.length() + "\r\n\r\n" + body)
                                        .getBytes(UTF_8));
                node.awaitQueries(1, 0);
                if (!query.equals(ENDLESS))
                    assertThat(socket.getInputStream().read()).isEqualTo('H');
            }
            node.awaitQueries(0, 0);
        }

        Process psql = new ProcessBuilder(SqlNode.psql(node.postgresUrl(), ENDLESS)).start();
        try {
            node.awaitQueries(1, 0);
        } finally {
            psql.destroyForcibly();
        }
        node.awaitQueries(0, 0);
    }

    @Test
    void httpServesEachFormat() {
        String query = "SELECT id, country, 9007199254740993 AS big FROM orders ORDER BY id";
        assertThat(node.http("/v1/sql", Map.of("query", query, "maxRows", 1)).body())
                .contains(
                        "{\"name\":\"country\",\"type\":\"VARCHAR\"}",
                        "[1,\"DE\",",
                        "9007199254740993",
                        "\"truncated\":true")
                .doesNotContain("FR");
        assertThat(node.http("/v1/sql", Map.of("query", query, "format", "csv"))
                        .body()
                        .lines())
                .startsWith("id,country,big", "1,DE,9007199254740993")
                .hasSize(4);
        assertThat(node.http("/v1/sql", Map.of("query", query, "format", "jsonl"))
                        .body()
                        .lines())
                .hasSize(3)
                .allMatch(line -> line.startsWith("{\"id\":"));
        assertThat(node.http("/v1/sql", Map.of("query", query, "format", "parquet"))
                        .body())
                .startsWith("PAR1")
                .endsWith("PAR1");
        assertThat(node.http("/v1/sql/tables", Map.of()).body()).contains("{\"name\":\"orders\"}");
        assertThat(node.http("/v1/sql/tables/orders", Map.of()).body())
                .contains("{\"name\":\"amount\",\"type\":\"DOUBLE\"}");
    }

    @Test
    void httpServesTheRoutesOfChronikStream() {
        assertThat(node.http("/_sql", Map.of("query", "SELECT id FROM orders ORDER BY id", "limit", 2))
                        .body())
                .startsWith("{\"columns\":[\"id\"],\"rows\":[{\"id\":1},{\"id\":2}],\"row_count\":2,")
                .contains("\"truncated\":true");
        assertThat(node.http("/_sql/explain", Map.of("query", COUNT)).body()).containsIgnoringCase("aggregate");
        assertThat(node.http("/_sql/tables", Map.of()).body()).contains("orders");
        assertThat(node.http("/_sql/describe/orders", Map.of()).body()).contains("\"data_type\":\"DOUBLE\"");
        HttpResponse<String> unknown = node.http("/_sql", Map.of("query", "FROM missing"));
        assertThat(unknown.statusCode()).isEqualTo(400);
        assertThat(unknown.body()).contains("\"error_type\":\"UNKNOWN_TABLE\"");
    }

    @Test
    void httpReportsAFailureByItsStatus() {
        assertThat(post("SELEC 1").statusCode()).isEqualTo(400);
        assertThat(post("SELECT * FROM read_text('absent.txt')").statusCode()).isEqualTo(400);
        assertThat(post("FROM missing").statusCode()).isEqualTo(404);
        assertThat(node.http("/v1/sql/tables/missing", Map.of()).statusCode()).isEqualTo(404);
        assertThat(node.http("/v1/sql", Map.of("query", COUNT, "timeZone", "Mars/Base"))
                        .statusCode())
                .isEqualTo(400);
        HttpResponse<String> misspelled = node.http("/v1/sql", Map.of("query", COUNT, "max_rows", 1));
        assertThat(misspelled.statusCode()).isEqualTo(400);
        assertThat(misspelled.body()).contains("unknown parameter 'max_rows'");
        assertThat(node.http("/v1/sql", Map.of("query", ENDLESS, "timeoutMs", 100))
                        .statusCode())
                .isEqualTo(504);
    }

    @Test
    void httpNeverCompletesAResultThatFailsAfterItsStart() {
        String query = "SELECT if(i < 500000, i, error('late')) FROM range(600000) AS t(i)";
        assertThatThrownBy(() -> node.http("/v1/sql", Map.of("query", query, "format", "csv")))
                .hasCauseInstanceOf(IOException.class);
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void killingTheNodeLeavesNoChild() {
        node.query(COUNT).rows();
        List<ProcessHandle> children = node.children();
        try (SqlClient client = new SqlClient(node.client())) {
            started(client, ENDLESS);

            node.process().kill();
        }

        // Without an init process that collects it, an orphan stays as a zombie, which has no command line.
        assertThat(children).isNotEmpty();
        eventually(() -> assertThat(children)
                .noneMatch(
                        child -> child.isAlive() && child.info().commandLine().isPresent()));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void anIdleChildEndsAndTheLibraryIsUnpackedOnlyOnce() throws IOException {
        node.process().kill();
        Path sql = node.process().dataDir().resolve("sql");
        Path library = sql.resolve("library/libduckdb_java.so");
        FileTime unpacked = Files.getLastModifiedTime(library);
        node.process()
                .set("chronik.sql.idle.ms", "200")
                .set("chronik.console", "read-only")
                .start();

        assertThat(post(COUNT).body()).contains("[3]");

        eventually(() -> {
            assertThat(node.children()).isEmpty();
            assertThat(sql.resolve("children")).isEmptyDirectory();
        });
        assertThat(Files.getLastModifiedTime(library)).isEqualTo(unpacked);
    }

    private HttpResponse<String> post(String query) {
        return node.http("/v1/sql", Map.of("query", query));
    }

    private static SqlClient.Result started(SqlClient client, String text) {
        SqlClient.Result result = client.query(SqlQuery.of(text));
        assertThat(result.next().error()).isEmpty();
        return result;
    }
}

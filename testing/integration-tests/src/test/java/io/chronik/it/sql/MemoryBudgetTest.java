package io.chronik.it.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.chronik.harness.Deadline;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Pages;
import io.chronik.it.node.Program;
import io.chronik.it.node.TempDirs;
import io.chronik.sql.message.SqlError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node and its children stay within their container's memory. The launcher starts the node in a cgroup, or with
/// `-XX:MaxRAM` where the test cannot create one. `-Dtest.scale` multiplies the records.
@Tag("nightly")
@Isolated("measures all processes that this JVM has started")
@EnabledOnOs(OS.LINUX)
class MemoryBudgetTest {
    private static final Path CHART_VALUES = Path.of("../../packaging/helm/chronik/values.yaml");
    private static final Path LAUNCHER = Program.launcher();
    private static final double SCALE = Double.parseDouble(System.getProperty("test.scale", "1"));
    private static final long RECORDS = (long) (1_000_000 * SCALE);

    /// At this size the queries need more memory than they have, and spill to disk.
    private static final long QUERIED = Math.min(RECORDS, 1_000_000);

    private static final String WIDE_ROWS = "(SELECT n, repeat(text, 3) AS wide FROM events WHERE n < " + QUERIED + ")";
    private static final List<String> LARGE_QUERIES = List.of(
            "SELECT count(*), sum(n) FROM (SELECT wide, min(n) AS n FROM " + WIDE_ROWS + " GROUP BY wide)",
            "SELECT count(wide), sum(n) FROM (SELECT * FROM " + WIDE_ROWS + " ORDER BY wide OFFSET 0)");

    private final Path directory = TempDirs.create("chronik-it-budget");
    private final NodeProcess node = NodeProcess.in(directory).launcher(LAUNCHER);
    private final MemoryPeaks peaks = new MemoryPeaks();
    private final ScheduledExecutorService timers = Executors.newScheduledThreadPool(2);
    private @Nullable MemoryCgroup cgroup;
    private volatile boolean isDone;

    @AfterEach
    void stop() {
        isDone = true;
        timers.shutdownNow();
        if (node.isAlive()) node.terminate();
        System.out.println("bench: " + (cgroup == null ? "with MaxRAM, " : "in a cgroup, ") + peaks);
        if (cgroup != null) cgroup.delete();
        TempDirs.delete(directory);
    }

    @Test
    void queriesCopiesAndIndexingUnderLoadFitIntoTheLimitOfTheChart() throws Exception {
        // Given
        long limitBytes = Long.parseLong(chartValue("  limits:\\s+memory: (\\d+)Gi")) << 30;
        assertThat(chartValue("config: (.*)")).isEqualTo("{}");
        node.environment("CHRONIK_HEAP_OPTS", chartValue("heapOptions: \"(.*)\""));
        start(limitBytes, chartValue("jvmOptions: \"(.*)\""));
        produceEvents(RECORDS);

        // When
        try (var producer = Clients.byteProducer(node)) {
            Future<?> load = timers.scheduleAtFixedRate(() -> produceMebibyte(producer), 0, 50, TimeUnit.MILLISECONDS);
            List<CompletableFuture<Void>> queries = LARGE_QUERIES.stream()
                    .map(text -> CompletableFuture.runAsync(() -> repeat(text), Thread::startVirtualThread))
                    .toList();
            await(() -> assertThat(peaks.combinations()).contains("query+query"));
            enableCopiesAndSearch();
            awaitCopiesAndIndex(RECORDS);
            await(() -> assertThat(peaks.combinations()).contains("query+query+search"));
            chronik("cluster health --strict").expectSuccess();
            isDone = true;
            queries.forEach(CompletableFuture::join);
            assertThat(load).as("the producer has not failed").isNotDone();
            load.cancel(false);
        }

        // Then
        assertThat(peaks.combinations()).contains("copier+query+search");
        assertWithin(limitBytes);
    }

    /// In the smaller one, they borrow their memory.
    @ParameterizedTest
    @ValueSource(longs = {1024, 1280})
    void inASmallContainerQueriesAndCopiesTakeTurns(long limitMib) throws Exception {
        // Given
        start(limitMib << 20, "");
        produceEvents(10_000);

        // When
        enableCopiesAndSearch();
        awaitCopiesAndIndex(10_000);

        // Then
        assertThat(query("SELECT count(*) FROM events").rows()).containsExactly("10000");
        assertThat(peaks.combinations()).contains("query+search").doesNotContain("copier+query+search");
        assertWithin(limitMib << 20);
    }

    @Test
    void inHalfAGibibyteASecondChildIsRejectedUnlessASettingOvercommits() throws Exception {
        start(512L << 20, "");
        produceEvents(10);
        assertThat(query("SELECT count(*) FROM events").rows()).containsExactly("10");
        chronik("topic alter events -c chronik.search.enable=true").expectSuccess();
        await(() -> assertThat(get("/events/_count").path("count").asLong()).isEqualTo(10));
        assertThat(query("SELECT 1").failure(SqlError.Kind.OUT_OF_MEMORY))
                .contains("needs 256 MiB", "budget of 512 MiB", "chronik.sql.memory.bytes");

        node.terminate();
        node.set("chronik.sql.memory.bytes", Integer.toString(256 << 20)).start();
        assertThat(node.logLines()).anyMatch(line -> line.contains("is overcommitted"));
        assertThat(query("SELECT count(*) FROM events").rows()).containsExactly("10");
        assertThat(chronik("cluster health").out()).contains("is overcommitted");
    }

    private static String chartValue(String pattern) throws IOException {
        Matcher value = Pattern.compile("(?m)^" + pattern + "$").matcher(Files.readString(CHART_VALUES));
        assertThat(value.find()).as(pattern).isTrue();
        return value.group(1);
    }

    private void start(long limitBytes, String jvmOptions) throws IOException {
        MemoryCgroup created = MemoryCgroup.create(limitBytes).orElse(null);
        cgroup = created;
        if (created != null) node.inside(created.prefix());
        node.environment("CHRONIK_OPTS", jvmOptions + (created == null ? " -XX:MaxRAM=" + limitBytes : ""));
        List<ProcessHandle> others = ProcessHandle.current().descendants().toList();
        node.start();
        var _ = timers.scheduleWithFixedDelay(
                () -> peaks.sample(ProcessHandle.current().descendants().filter(each -> !others.contains(each))),
                0,
                50,
                TimeUnit.MILLISECONDS);
        NewTopic load = new NewTopic("load", 64, (short) 1)
                .configs(Map.of("segment.bytes", "16777216", "retention.bytes", "16777216"));
        try (var admin = Clients.admin(node)) {
            Clients.get(admin.createTopics(List.of(new NewTopic("events", 4, (short) 1), load))
                    .all());
        }
    }

    private void produceEvents(long count) {
        String filler = " seen from the northern lighthouse".repeat(4);
        try (var producer = Clients.producer(node, "batch.size", 256 << 10, "linger.ms", 20)) {
            for (long n = 0; n < count; n++) {
                String text = Long.toHexString(n * 0x9E3779B97F4A7C15L) + (n % 1000 == 0 ? " whale" : " fox") + filler;
                var _ = producer.send(new ProducerRecord<>("events", "{\"n\":" + n + ",\"text\":\"" + text + "\"}"));
            }
        }
    }

    private static void produceMebibyte(KafkaProducer<byte[], byte[]> producer) {
        byte[] value = new byte[16 << 10];
        IntStream.range(0, 64)
                .mapToObj(partition -> producer.send(new ProducerRecord<>("load", partition, null, value)))
                .toList()
                .forEach(Clients::get);
    }

    private void repeat(String text) {
        while (!isDone) assertThat(query(text).rows()).containsExactly(QUERIED + "|" + QUERIED * (QUERIED - 1) / 2);
    }

    private Outcome query(String text) {
        return Outcome.of(Map.of("bootstrap.servers", node.bootstrap()), text);
    }

    private void enableCopiesAndSearch() {
        chronik("topic alter events -c chronik.search.enable=true -c chronik.sql.parquet.enable=true")
                .expectSuccess();
    }

    private void awaitCopiesAndIndex(long records) throws IOException {
        await(() ->
                assertThat(get("/v1/sql/copies").findValuesAsText("caughtUp")).containsOnly("true"));
        await(() -> assertThat(get("/events/_count").path("count").asLong()).isEqualTo(records));
        assertThat(get("/events/_count?q=whale").path("count").asLong()).isEqualTo(Math.ceilDiv(records, 1000));
    }

    private void assertWithin(long limitBytes) throws IOException {
        assertThat(peaks.peakBytes(MemoryPeaks.ALL)).isLessThan(limitBytes);
        assertThat(metric("chronik_memory_budget_bytes")).isEqualTo(limitBytes);
        // The node enforces the size of the SQL processes, while these two are estimates.
        for (String kind : List.of("node", "search")) {
            long reservedBytes = metric("chronik_memory_budget_reserved_bytes{process=\"" + kind + "\"}");
            assertThat(peaks.peakBytes(kind)).as(kind).isBetween(1L, reservedBytes);
        }
        assertThat(metric("chronik_search_process_starts_total")).isOne();
        if (cgroup != null) assertThat(cgroup.events()).contains("oom_kill 0");
    }

    /// Runs in the node's cgroup, as with `kubectl exec`.
    private Command.Result chronik(String arguments) {
        List<String> command = new ArrayList<>(cgroup == null ? List.of() : cgroup.prefix());
        command.add(LAUNCHER.toString());
        command.addAll(List.of((arguments + " -b " + node.bootstrap()).split(" ", -1)));
        return Command.run(Deadline.get(), command);
    }

    private JsonNode get(String path) throws IOException {
        return new JsonMapper().readTree(Pages.get(node.httpAddress(), path).body());
    }

    private long metric(String name) {
        return Pages.get(node.httpAddress(), "/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElseThrow();
    }

    private static void await(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Deadline.after(Duration.ofMinutes((long) (3 + 5 * SCALE))))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }
}

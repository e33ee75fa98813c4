package io.chronik.it.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Pages;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The stored state of a release's features is still readable: schemas, a queue, the trash, tiers, a backup, Parquet
/// copies and a search index. `released/RELEASE/features.tar.zst` has a killed node's directory and its object store,
/// and `features.json` what clients read from them at the time.
@Tag("node")
class ReleasedFeaturesTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern QUEUE_COUNT = Pattern.compile("(?m)^(?:WAITING|DELAYED) +(\\d+)");

    private final Path directory = TempDirs.create("chronik-it-released-features");
    private final String store = "file://" + directory.resolve("store");

    /// Nothing may expire, however old the sample is.
    private final NodeProcess node = NodeProcess.in(directory)
            .set("chronik.storage.url", store)
            .set("chronik.backup.enable", "true")
            .set("log.retention.ms", "-1")
            .set("chronik.trash.retention.ms", "3000000000000")
            .set("offsets.retention.minutes", "50000000")
            .set("chronik.sql.nice", "0")
            .set("chronik.search.nice", "0");

    static Stream<String> samples() throws IOException {
        return Samples.endingWith("features.json").stream().map(name -> name.replace(".json", ""));
    }

    @AfterEach
    void stop() {
        node.close();
        TempDirs.delete(directory);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void theDirectoryOfAKilledNodeOpensWithAllFeatures(String sample) throws Exception {
        // Given
        Samples.unpack(sample, directory);
        Files.move(directory.resolve("d"), node.dataDir());

        // When
        node.start();

        // Then
        assertContents(sample);
        chronik("topic", "restore", "gone");
        assertThat(values("gone")).isEqualTo("in the trash\n");
    }

    @ParameterizedTest
    @MethodSource("samples")
    void itsBackupIsRestoredOntoAnEmptyDisk(String sample) throws Exception {
        // Given
        Samples.unpack(sample, directory);

        // When
        node.arguments("--restore", store).start();

        // Then
        assertContents(sample);
    }

    private void assertContents(String sample) throws Exception {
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
        seen.put("sql", chronik("sql", "-o", "csv", "SELECT text, sum(n) AS n FROM notes GROUP BY 1 ORDER BY 1"));
        seen.put("dead", values("dlq.jobs"));
        // An index may be rebuilt.
        seen.set(
                "hits",
                Awaitility.await("the search hits")
                        .atMost(Duration.ofMinutes(1))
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
        assertThat(chronik("consume", "jobs", "--share", "-g", "workers", "-e", "-o", "text"))
                .isEqualTo("waiting 1\nwaiting 2\n");
    }

    private String values(String topic) {
        StringBuilder lines = new StringBuilder();
        try (var consumer = Clients.consumer(node, "fetch.max.wait.ms", 10)) {
            Clients.readAll(
                    consumer, topic, record -> lines.append(record.value()).append('\n'));
        }
        return lines.toString();
    }

    private JsonNode get(String path) throws IOException {
        return JSON.readTree(Pages.get(node.httpAddress(), path).body());
    }

    private String chronik(String... arguments) {
        return ReleasedDataTest.chronik(node, arguments).expectSuccess().out();
    }
}

package io.chronik.it.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Clients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Octokit's examples of GitHub's webhooks and the Vega datasets come back from `SELECT *` value for value.
@Tag("ecosystem")
class PublicDataTest {
    private static final Path PACKAGES = OtherClients.CACHE.resolve("datasets/node_modules");
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d([T ]\\d\\d:\\d\\d:\\d\\d.*)?");

    @AutoClose
    private final SqlNode node = new SqlNode();

    @BeforeAll
    static void install() {
        OtherClients.install("datasets");
    }

    @Test
    void eventsOfAllTypesOnOneTopic() throws IOException {
        List<JsonNode> events = JsonValues.parse(
                        Files.readString(PACKAGES.resolve("@octokit/webhooks-examples/api.github.com/index.json")))
                .valueStream()
                .flatMap(type -> type.path("examples").valueStream())
                .toList();

        assertComesBack("github", events);

        long fromOrganizations = events.stream()
                .filter(event -> event.at("/repository/owner/type").asText().equals("Organization"))
                .count();
        assertThat(node.query("SELECT count(*) FROM github WHERE repository.owner.type = 'Organization'")
                        .rows())
                .containsExactly(String.valueOf(fromOrganizations));
    }

    @Test
    void everyTableOfVega() throws IOException {
        int tables = 0;
        try (Stream<Path> files = Files.list(PACKAGES.resolve("vega-datasets/data"))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".json"))
                    .sorted()
                    .toList()) {
                JsonNode rows = JsonValues.parse(Files.readString(file));
                if (!rows.path(0).isObject()) continue;
                assertComesBack(
                        String.valueOf(file.getFileName()), rows.valueStream().toList());
                tables++;
            }
        }
        assertThat(tables).isGreaterThan(30);
    }

    private void assertComesBack(String topic, List<JsonNode> records) {
        try (var producer = Clients.producer(node.process())) {
            for (JsonNode record : records) {
                var _ = producer.send(new ProducerRecord<>(topic, 0, null, record.toString()));
            }
        }
        String query = "SELECT * EXCLUDE (_partition, _offset, _timestamp, _key, _value, _headers) FROM \"" + topic
                + "\" ORDER BY _offset";
        var response = node.http("/v1/sql", Map.of("query", query, "format", "jsonl"));
        assertThat(response.statusCode())
                .as(() -> topic + ": " + response.body())
                .isEqualTo(200);
        List<String> rows = response.body().lines().toList();
        assertThat(rows.size()).as(topic).isEqualTo(records.size());
        for (int i = 0; i < rows.size(); i++)
            assertThat(values(JsonValues.parse(rows.get(i))))
                    .as("%s, offset %d", topic, i)
                    .isEqualTo(values(records.get(i)));
    }

    /// SQL has its own notation for times.
    private static Map<String, String> values(JsonNode record) {
        Map<String, String> leaves = JsonValues.leaves(record);
        leaves.replaceAll(
                (_, text) -> TIME.matcher(text).matches() ? instant(text).toString() : text);
        return leaves;
    }

    private static Instant instant(String text) {
        String iso = text.length() == "2026-01-31".length()
                ? text + "T00:00:00"
                : text.replaceFirst(" ", "T").replace(" ", "");
        boolean hasZone = iso.substring("2026-01-31T".length()).matches(".*[Z+-].*");
        return OffsetDateTime.parse(
                        hasZone
                                ? iso.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2")
                                        .replace("UTC", "Z")
                                : iso.replace("UTC", "") + "Z")
                .toInstant();
    }
}

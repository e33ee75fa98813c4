package io.chronik.it.fault.space;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.iceberg.TableReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;

/// A topic of JSON records that one query engine must have exactly once.
final class Queries implements Workload {
    enum Engine {
        SQL(Map.of("chronik.sql.parquet.enable", "true")),
        SEARCH(Map.of("chronik.search.enable", "true")),
        ICEBERG(Map.of(
                "chronik.iceberg.enable",
                "true",
                "chronik.iceberg.commit.interval.ms",
                "1000",
                "chronik.iceberg.mode",
                "latest"));

        @SuppressWarnings("ImmutableEnumChecker") // Map.of is.
        private final Map<String, String> configs;

        Engine(Map<String, String> configs) {
            this.configs = configs;
        }
    }

    private final Site site;
    private final Engine engine;
    private final String topic;
    private final Acknowledged reviews;
    private final KafkaProducer<String, String> producer;

    Queries(Site site, Engine engine) {
        this.site = site;
        this.engine = engine;
        topic = "reviews_" + engine.name().toLowerCase(Locale.ROOT);
        reviews = new Acknowledged(site.create(topic, engine.configs), false);
        producer = Site.producer(site.cluster());
    }

    @Override
    public void round() {
        int n = reviews.count() + 1;
        reviews.send(producer, "key-" + n, "{\"n\": " + n + ", \"text\": \"arrived late\"}")
                .run();
        site.await(n + " records in " + topic)
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(() -> {
                    switch (engine) {
                        case SQL -> checkCopiesAndQuery(n);
                        case SEARCH -> checkIndex(n);
                        case ICEBERG -> checkTable(n);
                    }
                });
    }

    private void checkCopiesAndQuery(int count) throws IOException {
        JsonNode copies = Site.get(site.nodes().getFirst(), "/v1/sql/copies");
        assertThat(copies.findPath("caughtUp").asBoolean()).as("%s", copies).isTrue();
        Path result = site.directory().resolve("result.csv");
        site.chronik("sql -O " + result, "SELECT count(*), sum(n) FROM " + topic);
        assertThat(Files.readAllLines(result)).last().isEqualTo(count + "," + count * (count + 1) / 2);
    }

    private void checkIndex(int count) throws IOException {
        JsonNode hits = Site.get(site.nodes().getFirst(), "/" + topic + "/_search?q=late");
        assertThat(hits.at("/hits/total/value").asInt()).as("%s", hits).isEqualTo(count);
    }

    private void checkTable(int count) {
        JsonNode status = new TableReader(site.nodes().getFirst()).status(topic);
        assertThat(TableReader.isCaughtUp(status)).as("%s", status).isTrue();
        assertThat(status.findPath("rows").asInt()).as("%s", status).isEqualTo(count);
    }

    @Override
    public String name() {
        return topic;
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}

package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.node.Clients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/// A topic of JSON records that SQL, search and an Iceberg table must each have exactly once.
final class Queries implements Workload {
    private static final String TOPIC = "shop-reviews";
    /// Starting the child processes takes longer than all else in a step.
    private static final int STEPS_PER_USE = 4;

    private final Site site;
    private final KafkaProducer<String, String> producer;
    private long count;
    private int steps;

    Queries(Site site) {
        this.site = site;
        site.create(
                TOPIC, Map.of("retention.ms", "-1", "chronik.search.enable", "true", "chronik.iceberg.enable", "true"));
        producer = Clients.producer(site, "linger.ms", 0);
    }

    @Override
    public void work() throws IOException {
        if (steps++ % STEPS_PER_USE != 0) return;
        for (int i = 0; i < 5; i++)
            Clients.get(
                    producer.send(new ProducerRecord<>(TOPIC, "{\"n\": " + ++count + ", \"text\": \"arrived late\"}")));
        checkSql();
    }

    private void checkSql() throws IOException {
        Path result = site.directory().resolve("result.csv");
        site.chronik("sql -O " + result, "SELECT count(*), sum(n) FROM \"" + TOPIC + "\"");
        assertThat(Files.readAllLines(result)).last().isEqualTo(count + "," + count * (count + 1) / 2);
    }

    @Override
    public void check() {
        if (steps % STEPS_PER_USE == 1) checkIndexAndTable();
    }

    @Override
    public void checkAtEnd() throws IOException {
        checkSql();
        checkIndexAndTable();
    }

    private void checkIndexAndTable() {
        Site.await("the hits")
                .untilAsserted(() -> assertThat(site.json("search " + TOPIC + " late")
                                .at("/hits/total/value")
                                .asLong())
                        .isEqualTo(count));
        Site.await("the rows").untilAsserted(() -> {
            JsonNode status = site.json("iceberg status");
            assertThat(status.findPath("rows").asLong()).as("%s", status).isEqualTo(count);
            assertThat(status.findPath("state").asText()).as("%s", status).isEqualTo("active");
        });
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}

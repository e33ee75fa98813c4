package io.chronik.it.combined;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.combined.Model.Entry;
import io.chronik.it.combined.Model.Topic;
import io.chronik.it.iceberg.TableReader;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/// What pyiceberg must read in the topics' Iceberg tables.
final class Tables {
    private static final List<Topic> TOPICS = List.of(Topic.LEDGER, Topic.TIERED, Topic.COMPACTED);

    private record Row(int partition, long offset, Entry entry) {}

    private final Site site;
    private final Set<Topic> mayStop = EnumSet.noneOf(Topic.class);

    /// The records that only the tables still have.
    private final Model deleted = new Model();

    /// The committed records that a restore has just lost. A table can have any of them.
    private final Map<Topic, List<Row>> lost = new HashMap<>();

    /// Those that it had, and must keep.
    private final Map<Topic, Set<Row>> kept = new HashMap<>();

    Tables(Site site) {
        this.site = site;
    }

    /// The topic's settings, with those of its table.
    static Map<String, String> configs(Topic topic) {
        Map<String, String> configs = new HashMap<>(topic.configs());
        if (!TOPICS.contains(topic)) return configs;
        configs.put("chronik.iceberg.enable", "true");
        configs.put("chronik.iceberg.raw.enable", "true");
        configs.put("chronik.iceberg.commit.interval.ms", "2000");
        configs.put("chronik.iceberg.mode", topic == Topic.COMPACTED ? "latest" : "append");
        return configs;
    }

    void onDeleted(TopicPartition partition, Map<Long, Entry> records) {
        deleted.log(partition).putAll(records);
    }

    /// These topics were restored or created again. Until the next check, a table that stops is dropped, as the
    /// manual says.
    void onRewound(Topic... topics) {
        mayStop.addAll(List.of(topics));
    }

    void onRestored(Model before, Model after) {
        onRewound(Topic.values());
        for (Topic topic : TOPICS) {
            List<Row> rows = records(before, topic);
            rows.removeAll(records(after, topic));
            lost.put(topic, rows);
        }
    }

    private Set<Row> kept(Topic topic) {
        return kept.computeIfAbsent(topic, _ -> new HashSet<>());
    }

    void check(Model model) {
        TableReader reader = site.tableReader();
        Site.await("the tables").untilAsserted(() -> {
            for (Topic topic : TOPICS) {
                JsonNode status = reader.status(topic.id());
                if (status.path("state").asText().equals("stopped") && mayStop.contains(topic)) drop(topic);
                assertThat(TableReader.isCaughtUp(status))
                        .as("%s is caught up", status)
                        .isTrue();
            }
            JsonNode tables = reader.rows(TOPICS.stream().map(Topic::id).toArray(String[]::new));
            for (Topic topic : TOPICS) {
                List<Row> actual =
                        tables.path(topic.id()).valueStream().map(Tables::row).toList();
                actual.stream()
                        .filter(lost.getOrDefault(topic, List.of())::contains)
                        .forEach(kept(topic)::add);
                if (topic == Topic.COMPACTED) checkLatest(actual, records(model, topic));
                else assertThat(actual).as(topic.id()).containsExactlyInAnyOrderElementsOf(records(model, topic));
            }
        });
        mayStop.clear();
        if (!lost.isEmpty())
            System.out.printf(
                    "chaos: a table keeps %d lost records%n", kept(Topic.LEDGER).size());
        lost.clear();
    }

    private void drop(Topic topic) {
        site.chronik("iceberg drop --yes " + topic.id());
        mayStop.remove(topic);
        deleted.forget(topic);
        kept.remove(topic);
    }

    private List<Row> records(Model model, Topic topic) {
        List<Row> rows = new ArrayList<>(kept(topic));
        for (int index = 0; index < Model.PARTITIONS; index++) {
            Map<Long, Entry> log = new TreeMap<>(deleted.log(topic.partition(index)));
            log.putAll(model.log(topic.partition(index)));
            for (var record : log.entrySet()) rows.add(new Row(index, record.getKey(), record.getValue()));
        }
        return rows;
    }

    /// If a key's last records in two partitions have the same timestamp, either is right. The offsets of lost
    /// records are used again.
    private void checkLatest(List<Row> actual, List<Row> records) {
        Set<Row> unordered = kept(Topic.COMPACTED);
        assertThat(actual.stream().map(row -> row.entry.key()))
                .containsExactlyInAnyOrderElementsOf(
                        records.stream().map(row -> row.entry.key()).distinct().toList());
        assertThat(actual).isSubsetOf(records);
        for (Row row : actual) {
            assertThat(records)
                    .filteredOn(other -> other.entry.key().equals(row.entry.key()))
                    .as("records that replace %s", row)
                    .noneMatch(other ->
                            (other.partition == row.partition && !unordered.contains(row) && !unordered.contains(other))
                                    ? other.offset > row.offset
                                    : other.entry.timestampMs() > row.entry.timestampMs());
        }
    }

    private static Row row(JsonNode row) {
        OffsetDateTime time =
                OffsetDateTime.parse(row.path("_timestamp").asText().replace(' ', 'T'));
        return new Row(
                row.path("_kafka_partition").asInt(),
                row.path("_offset").asLong(),
                new Entry(
                        row.path("_key").asText(),
                        row.path("_value").asText(),
                        time.toInstant().toEpochMilli()));
    }
}

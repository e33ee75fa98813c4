package io.chronik.it.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.node.Clients;
import io.chronik.it.registry.RegistryHttp;
import io.chronik.it.sql.RandomHistory.Field;
import io.chronik.protocol.Json;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/// Writes a [RandomHistory] to one partition, a version at a time, and knows what the format's library reads there.
final class RandomTopic {
    static final int VERSIONS = 4;

    private static final int RECORDS_PER_VERSION = 12;
    private static final int RECORDS_PER_BATCH = 4;

    @SuppressWarnings("ArrayRecordComponent")
    private record Written(int version, int event, byte[] payload) {}

    final String name;
    final LibraryFormat format;
    /// Whether it has tombstones, for a table in the mode `latest`.
    final boolean isLatest;
    /// The leaves of each record as read with the latest version, by offset. A tombstone has none.
    final List<SortedMap<String, String>> records = new ArrayList<>();
    /// By key, without the keys whose last record is a tombstone.
    final Map<String, Integer> lastOffsets = new HashMap<>();

    private final Random random;
    private final RandomHistory history;
    private final List<Integer> schemaIds = new ArrayList<>();
    private final Map<Integer, Written> written = new HashMap<>();
    private final Set<String> knownFields = new HashSet<>();

    RandomTopic(LibraryFormat format, long seed, boolean isLatest) {
        this.format = format;
        this.isLatest = isLatest;
        name = format.name().toLowerCase(Locale.ROOT) + (isLatest ? "_latest_" : "_") + seed;
        random = new Random(seed);
        history = RandomHistory.of(random, VERSIONS, format != LibraryFormat.PROTOBUF);
    }

    void writeNextVersion(RegistryHttp registry, Producer<byte[], byte[]> producer) throws IOException {
        int version = schemaIds.size();
        schemaIds.add(format == LibraryFormat.PLAIN ? 0 : register(registry, history.versions.get(version)));
        int events = RandomHistory.EVENTS.size();
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        // Each field gets a value, in a row that no record replaces.
        for (int event = 0; event < events; event++)
            sent.add(producer.send(record("kept-" + version + "-" + event, version, event, false)));
        sent.add(producer.send(record("deleted-" + version, version, random.nextInt(events), true)));
        if (isLatest && version > 0) sent.add(producer.send(tombstone("deleted-" + (version - 1))));
        while (sent.size() < RECORDS_PER_VERSION) {
            if (sent.size() % RECORDS_PER_BATCH == 0) producer.flush();
            String key = "key-" + random.nextInt(8);
            // Some producers still have an earlier version.
            int own = random.nextInt(4) == 0 ? random.nextInt(version + 1) : version;
            boolean deletes = isLatest && random.nextInt(4) == 0;
            sent.add(producer.send(deletes ? tombstone(key) : record(key, own, random.nextInt(events), true)));
        }
        sent.forEach(Clients::get);

        knownFields.clear();
        for (var each : written.entrySet()) {
            Map<String, Object> values = read(each.getValue(), version);
            knownFields.addAll(values.keySet());
            records.set(each.getKey(), leaves(values));
        }
    }

    /// The leaves of the fields that the library knows. A table also keeps the fields that were removed.
    SortedMap<String, String> known(JsonNode row) {
        SortedMap<String, String> leaves = JsonValues.leaves(row);
        leaves.keySet().removeIf(path -> !knownFields.contains(path.split("[.\\[]", 2)[0]));
        return leaves;
    }

    long count(Map.Entry<String, String> leaf) {
        return records.stream()
                .filter(record -> leaf.getValue().equals(record.get(leaf.getKey())))
                .count();
    }

    /// The leaves of the fields that a record was written with, each as read with the last version that has it.
    Map<String, String> ownLeaves(int offset) throws IOException {
        Written record = written.get(offset);
        if (record == null) return Map.of();
        Map<String, String> own = RandomHistory.byFirstNames(leaves(read(record, record.version)));
        for (int version = record.version + 1; version < schemaIds.size(); version++)
            RandomHistory.byFirstNames(leaves(read(record, version))).forEach(own::replace);
        return own;
    }

    private int register(RegistryHttp registry, List<List<Field>> version) {
        // The registry counts a removed nested message, and a property added to an open object, as incompatible.
        if (format != LibraryFormat.AVRO)
            registry.send("PUT", "/config/" + name + "-value", "{\"compatibility\":\"NONE\"}")
                    .ok();
        String schema = Json.line(Map.of("schemaType", format.name(), "schema", format.schema(version)));
        return registry.send("POST", "/subjects/" + name + "-value/versions", schema)
                .ok()
                .path("id")
                .asInt();
    }

    private ProducerRecord<byte[], byte[]> record(String key, int version, int event, boolean mayBeEmpty)
            throws IOException {
        byte[] payload =
                format.write(history.versions.get(version), event, field -> history.value(field.kind(), mayBeEmpty));
        written.put(records.size(), new Written(version, event, payload));
        lastOffsets.put(key, records.size());
        records.add(new TreeMap<>());
        List<Integer> path = format == LibraryFormat.PROTOBUF ? List.of(event) : List.of();
        byte[] value = format == LibraryFormat.PLAIN
                ? payload
                : WireFormat.withPrefix(schemaIds.get(version), SchemaType.valueOf(format.name()), path, payload);
        return new ProducerRecord<>(name, key.getBytes(UTF_8), value);
    }

    private ProducerRecord<byte[], byte[]> tombstone(String key) {
        lastOffsets.remove(key);
        records.add(new TreeMap<>());
        return new ProducerRecord<>(name, key.getBytes(UTF_8), null);
    }

    private Map<String, Object> read(Written record, int version) throws IOException {
        return format.read(
                history.versions.get(record.version), history.versions.get(version), record.event, record.payload);
    }

    private static SortedMap<String, String> leaves(Map<String, Object> values) throws IOException {
        return JsonValues.leaves(JsonValues.parse(LibraryFormat.MAPPER.writeValueAsString(values)));
    }
}

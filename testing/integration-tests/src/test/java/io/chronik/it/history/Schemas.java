package io.chronik.it.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.it.node.Clients;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.utils.internals.ByteUtils;

/// The Avro schema of a row's values, and what the registry must say about it. The fields after the first are 0.
final class Schemas {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Row row;
    private final List<String> formerNames = new CopyOnWriteArrayList<>();
    private final Map<Integer, String> used = new ConcurrentHashMap<>();
    private volatile String subject = "";
    private volatile String field = "amount";
    private int addedFields;
    private volatile int id;
    private volatile String rejection = "";
    private int unrelatedSchemas;

    Schemas(Row row) {
        this.row = row;
    }

    /// The present name of the field that has the serial.
    String field() {
        return field;
    }

    void addField() {
        addedFields++;
        register();
    }

    void renameField() {
        formerNames.add(field);
        field = "total" + formerNames.size();
        register();
    }

    /// Deletes the version that the records have, softly.
    void replaceVersion() {
        int version = call("GET", "/subjects/" + subject + "/versions/latest", "")
                .path("version")
                .asInt();
        addField();
        call("DELETE", "/subjects/" + subject + "/versions/" + version, "");
    }

    /// A topic that has another name may still use the subject of its former one.
    void register() {
        String own = row.topic() + "-value";
        if (subject.isEmpty() || call("GET", "/subjects", "").toString().contains('"' + own + '"')) subject = own;
        registerUnderSubject();
    }

    private void registerUnderSubject() {
        ObjectNode schema = JSON.createObjectNode().put("type", "record").put("name", row.name());
        ArrayNode fields = schema.putArray("fields");
        formerNames.forEach(
                fields.addObject().put("name", field).put("type", "long").putArray("aliases")::add);
        for (int i = 0; i < addedFields; i++)
            fields.addObject().put("name", "added" + i).put("type", "long").put("default", 0);
        id = idOf(subject, schema.toString());
        used.put(id, field);
        row.site().schemasById().putIfAbsent(id, schema.toString());
    }

    byte[] encode(long serial) {
        return encode(id, serial);
    }

    private byte[] encode(int schemaId, long serial) {
        ByteBuffer value = ByteBuffer.allocate(5 + ByteUtils.sizeOfVarlong(serial) + addedFields);
        ByteUtils.writeVarlong(serial, value.put((byte) 0).putInt(schemaId));
        return value.array();
    }

    /// If the topic rejects its own schema, that fails only this follower's cell: the row goes on as a serializer
    /// would, which registers its schema under the topic's name.
    void writeOrRegister(Runnable write) {
        try {
            write.run();
        } catch (InvalidRecordException e) {
            rejection = String.valueOf(e.getMessage());
            subject = row.topic() + "-value";
            registerUnderSubject();
            write.run();
        }
    }

    void compare() {
        String rejected = rejection;
        rejection = "";
        assertThat(rejected).as("the rejection of a valid record").isEmpty();

        String unrelated = "{\"type\":\"fixed\",\"name\":\"%s_%d\",\"size\":1}".formatted(row.name(), unrelatedSchemas);
        int unrelatedId = idOf(row.name() + "-unrelated-" + unrelatedSchemas++, unrelated);
        assertThat(row.site().schemasById().putIfAbsent(unrelatedId, unrelated))
                .as("the schema that had the id %d before", unrelatedId)
                .isNull();

        used.forEach((usedId, name) -> assertThat(
                        call("GET", "/schemas/ids/" + usedId, "").path("schema").asText())
                .as("schema %d", usedId)
                .contains(row.name(), name));

        try (var producer = Writer.producer(row.site().cluster(), "linger.ms", 0)) {
            var record = new ProducerRecord<>(row.topic(), new byte[1], encode(unrelatedId, 0));
            assertThatThrownBy(() -> Clients.get(producer.send(record)), "a record with another subject's schema")
                    .isInstanceOf(InvalidRecordException.class);
        }
    }

    private int idOf(String under, String schema) {
        String body = JSON.createObjectNode().put("schema", schema).toString();
        return call("POST", "/subjects/" + under + "/versions", body).path("id").asInt();
    }

    private JsonNode call(String method, String path, String body) {
        return Site.await(method + " " + path)
                .until(() -> row.site().http().send(method, path, body), reply -> reply.status() < 500)
                .ok();
    }
}

package io.chronik.it.history;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.it.node.Clients;
import io.chronik.it.registry.RegistryHttp;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/// The Avro schema of a row's values, and what the registry must say about it. The fields after the first are 0.
final class Schemas {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// Far apart, and above those that the registry gives by itself.
    private static final AtomicInteger FOREIGN_IDS = new AtomicInteger();

    /// @param text as the registry has it, which is what an import copies
    private record Version(int id, String field, String text) {}

    private final Row row;
    private final List<String> formerNames = new CopyOnWriteArrayList<>();
    private final List<Version> used = new CopyOnWriteArrayList<>();
    private final Map<String, String> aliases = new ConcurrentHashMap<>();
    private final Set<Long> everUnknown = ConcurrentHashMap.newKeySet();

    /// Empty, or what begins the names of the subjects, such as `:.staging:`.
    private volatile String context = "";

    private volatile String subject = "";
    private volatile String field = "amount";
    private int addedFields;
    private volatile int id;
    private volatile long unknownSerial;
    private volatile @Nullable Version foreign;
    private volatile String rejection = "";
    private int otherSubjects;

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
        int version = call("GET", "/subjects/" + target() + "/versions/latest", "")
                .path("version")
                .asInt();
        addField();
        call("DELETE", "/subjects/" + target() + "/versions/" + version, "");
    }

    void register() {
        if (subject.isEmpty()) subject = row.topic() + "-value";
        id = idOf(target(), schema("own").toString());
        String text = textOf(id);
        if (used.stream().noneMatch(version -> version.id == id)) used.add(new Version(id, field, text));
        row.site().schemasById().putIfAbsent(context + id, text);
    }

    /// A topic that has another name goes on with the subject of its former one, unless a restore has copied that.
    void followRename() {
        String own = row.topic() + "-value";
        if (call("GET", "/subjects", "").toString().contains('"' + context + own + '"')) subject = own;
    }

    /// As a serializer does.
    void registerUnderTopic() {
        if (subject.equals(row.topic() + "-value")) return;
        subject = "";
        register();
    }

    /// The subject that has the versions.
    private String target() {
        return aliases.getOrDefault(context + subject, context + subject);
    }

    private ObjectNode schema(String doc) {
        ObjectNode schema = JSON.createObjectNode()
                .put("type", "record")
                .put("name", row.name())
                .put("doc", doc);
        ArrayNode fields = schema.putArray("fields");
        ObjectNode first = fields.addObject().put("name", field).put("type", "long");
        if (!formerNames.isEmpty()) formerNames.forEach(first.putArray("aliases")::add);
        for (int i = 0; i < addedFields; i++)
            fields.addObject().put("name", "added" + i).put("type", "long").put("default", 0);
        return schema;
    }

    /// Writes a record as a client of another registry does.
    void writeUnknown() {
        int own = id;
        id = FOREIGN_IDS.addAndGet(1_000_000);
        foreign = new Version(id, field, schema("foreign " + id).toString());
        unknownSerial = row.writer().write(0, "foreign-" + id, false);
        everUnknown.add(unknownSerial);
        id = own;
    }

    void importUnknown() {
        importAll(otherSubject(), List.of(requireNonNull(foreign)));
        unknownSerial = 0;
    }

    /// Adds it to the topic's subject, so that its record follows later renames.
    void adoptImported() {
        Version imported = requireNonNull(foreign);
        assertThat(idOf(target(), imported.text)).isEqualTo(imported.id);
        used.add(imported);
    }

    boolean lacksOne() {
        return unknownSerial != 0;
    }

    boolean isUnknown(Entry entry) {
        return entry.serial() == unknownSerial;
    }

    boolean wasUnknown(Entry entry) {
        return everUnknown.contains(entry.serial());
    }

    /// Imports all versions into a new context, and returns its name.
    String copyToContext() {
        String name = "." + row.name() + "-" + ++otherSubjects;
        context = ":" + name + ":";
        importAll(target(), used);
        return name;
    }

    private void importAll(String into, List<Version> versions) {
        call("PUT", "/mode/" + into, "{\"mode\": \"IMPORT\"}");
        for (Version version : versions) {
            ObjectNode body =
                    JSON.createObjectNode().put("schema", version.text).put("id", version.id);
            call("POST", "/subjects/" + into + "/versions", body.toString());
            row.site().schemasById().put(context + version.id, version.text);
        }
        call("PUT", "/mode/" + into, "{\"mode\": \"READWRITE\"}");
    }

    void moveBehindAlias() {
        String former = target();
        String shared = otherSubject();
        for (Version version : used) assertThat(idOf(shared, version.text)).isEqualTo(version.id);
        call("DELETE", "/subjects/" + former, "");
        call("DELETE", "/subjects/" + former + "?permanent=true", "");
        aliases.put(context + subject, shared);
        setAliases(row.site().http());
    }

    /// An import into another registry does not find them.
    void setAliases(RegistryHttp registry) {
        aliases.forEach((name, target) -> call(registry, "PUT", "/config/" + name, "{\"alias\": \"" + target + "\"}"));
    }

    /// Returns when the registry lacks the schema that the last comparison has registered.
    void awaitLoss() {
        String path = "/subjects/" + context + row.name() + "-other-" + otherSubjects + "/versions";
        Site.await("the loss of " + path)
                .until(() -> row.site().http().get(path).status() == 404);
    }

    private String otherSubject() {
        return context + row.name() + "-other-" + ++otherSubjects;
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
            registerUnderTopic();
            write.run();
        }
    }

    void compare() {
        String rejected = rejection;
        rejection = "";
        assertThat(rejected).as("the rejection of a valid record").isEmpty();

        String unrelated = "{\"type\":\"fixed\",\"name\":\"%s_%d\",\"size\":1}".formatted(row.name(), otherSubjects);
        int unrelatedId = idOf(otherSubject(), unrelated);
        assertThat(row.site().schemasById().putIfAbsent(context + unrelatedId, unrelated))
                .as("the schema that had the id %d before", unrelatedId)
                .isNull();

        for (Version version : used)
            assertThat(textOf(version.id)).as("schema %d", version.id).contains(row.name(), version.field);

        try (var producer = Writer.producer(row.site().cluster(), "linger.ms", 0)) {
            var record = new ProducerRecord<>(row.topic(), new byte[1], encode(unrelatedId, 0));
            assertThatThrownBy(() -> Clients.get(producer.send(record)), "a record with another subject's schema")
                    .isInstanceOf(InvalidRecordException.class);
        }
    }

    private String textOf(int schemaId) {
        return call("GET", "/schemas/ids/" + schemaId + (context.isEmpty() ? "" : "?subject=" + context), "")
                .path("schema")
                .asText();
    }

    private int idOf(String under, String schema) {
        String body = JSON.createObjectNode().put("schema", schema).toString();
        return call("POST", "/subjects/" + under + "/versions", body).path("id").asInt();
    }

    private JsonNode call(String method, String path, String body) {
        return call(row.site().http(), method, path, body);
    }

    private static JsonNode call(RegistryHttp registry, String method, String path, String body) {
        return Site.await(method + " " + path)
                .until(() -> registry.send(method, path, body), reply -> reply.status() < 500)
                .ok();
    }
}

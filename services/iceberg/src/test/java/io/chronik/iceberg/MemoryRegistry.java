package io.chronik.iceberg;

import io.chronik.admin.carrier.BindingRequest;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.protocol.Json;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import io.chronik.schemas.wire.WireFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A registry of Avro schemas with several subjects, and ids that the test chooses. Single quotes stand for double
/// quotes.
final class MemoryRegistry {
    final Map<String, String> topicSettings = new HashMap<>();
    private final List<Version> versions = new ArrayList<>();

    private record Version(String subject, int number, int id, String schema) {
        Map<String, Object> fields() {
            return Map.of("subject", subject, "version", number, "id", id, "schemaType", "AVRO", "schema", schema);
        }
    }

    void register(String subject, int id, String schema) {
        int last = of(subject).mapToInt(Version::number).max().orElse(0);
        versions.add(new Version(subject, last + 1, id, schema.replace('\'', '"')));
    }

    void deletePermanently(int id) {
        versions.removeIf(version -> version.id == id);
    }

    static byte[] encode(int id, String schema, String json) throws InvalidPayloadException {
        byte[] payload = RegistryClient.parse(SchemaSource.of(SchemaType.AVRO, schema.replace('\'', '"')))
                .codec(List.of())
                .fromJson(json.replace('\'', '"'));
        return WireFormat.withPrefix(id, SchemaType.AVRO, List.of(), payload);
    }

    byte[] encode(int id, String json) throws InvalidPayloadException {
        return encode(id, withId(Integer.toString(id)).findFirst().orElseThrow().schema, json);
    }

    RegistryResponse respond(RegistryRequest request) {
        List<String> path = request.path();
        if (path.getFirst().equals("topics")) return BindingRequest.response(topicSettings);
        if (path.equals(List.of("contexts"))) return RegistryResponse.ok("[]");
        if (path.equals(List.of("schemas")))
            return ok(versions.stream().map(Version::fields).toList());
        if (path.contains("max-id"))
            return ok(Map.of(
                    "maxId", versions.stream().mapToInt(Version::id).max().orElse(0)));
        boolean isOfSubject = path.getFirst().equals("subjects");
        List<Version> found = (isOfSubject ? of(path.get(1)) : withId(path.get(2))).toList();
        if (found.isEmpty()) return RegistryResponse.error(isOfSubject ? 40401 : 40403, "Not found");
        if (path.getLast().equals("versions"))
            return ok(found.stream()
                    .map(each -> isOfSubject ? each.number : each.fields())
                    .toList());
        if (!isOfSubject || path.getLast().equals("latest"))
            return ok(found.getLast().fields());
        return found.stream()
                .filter(version -> Integer.toString(version.number).equals(path.getLast()))
                .findFirst()
                .map(version -> ok(version.fields()))
                .orElse(RegistryResponse.error(40402, "Version not found"));
    }

    private Stream<Version> of(String subject) {
        return versions.stream().filter(version -> version.subject.equals(subject));
    }

    private Stream<Version> withId(String id) {
        return versions.stream().filter(version -> Integer.toString(version.id).equals(id));
    }

    private static RegistryResponse ok(Object body) {
        return RegistryResponse.ok(Json.line(body));
    }
}

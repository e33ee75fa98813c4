package io.chronik.sql.table;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.protocol.Json;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import io.chronik.schemas.wire.WireFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// A schema registry with one subject.
public final class MemorySubject {
    /// Any other than 200 is the response to every request.
    public volatile int status = 200;

    private final String name;
    private final List<SchemaSource> schemas = new ArrayList<>();

    public MemorySubject(String name) {
        this.name = name;
    }

    /// Registers the schema if it is new. Single quotes stand for double quotes.
    public byte[] encode(SchemaType type, String schema, String json) throws InvalidPayloadException {
        SchemaSource source = SchemaSource.of(type, schema.replace('\'', '"'));
        if (!schemas.contains(source)) schemas.add(source);
        List<Integer> path = type == SchemaType.PROTOBUF ? List.of(0) : List.of();
        byte[] payload = RegistryClient.parse(source).codec(path).fromJson(json.replace('\'', '"'));
        return WireFormat.withPrefix(schemas.indexOf(source) + 1, type, path, payload);
    }

    public RegistryResponse respond(RegistryRequest request) {
        if (status != 200) return RegistryResponse.error(status, "rejected");
        List<String> path = request.path();
        if (path.getFirst().equals("topics")) return RegistryResponse.ok("{}");
        if (path.equals(List.of("contexts"))) return RegistryResponse.ok("[]");
        if (path.contains("max-id")) return RegistryResponse.ok(Json.line(Map.of("maxId", schemas.size())));
        if (path.getFirst().equals("subjects") && !path.get(1).equals(name))
            return RegistryResponse.error(40401, "Subject not found");
        // Each schema is a version of the topic's subject, whose number is its id.
        if (path.equals(List.of("subjects", name, "versions")))
            return RegistryResponse.ok(
                    Json.line(IntStream.rangeClosed(1, schemas.size()).boxed().toList()));
        String number = path.get(path.getFirst().equals("subjects") ? 3 : 2);
        int id = number.equals("latest") ? schemas.size() : Integer.parseInt(number);
        if (id < 1 || id > schemas.size()) return RegistryResponse.error(40403, "Schema not found");
        if (path.getLast().equals("versions"))
            return RegistryResponse.ok(Json.line(List.of(Map.of("subject", name, "version", id))));
        SchemaSource schema = schemas.get(id - 1);
        return RegistryResponse.ok(Json.line(Map.of(
                "subject",
                name,
                "version",
                id,
                "id",
                id,
                "schemaType",
                schema.type().name(),
                "schema",
                schema.text())));
    }
}

package io.chronik.iceberg.files;

import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Origins;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.sql.table.columns.ValueSchema;
import io.chronik.sql.table.scan.TopicSchemas;
import io.chronik.sql.table.scan.TypedValues;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/// A value of the column `_format`: `json`, `connect`, or a format with a schema id, such as `avro:7`. Protobuf's
/// message indexes follow, as in `protobuf:7:0:1`.
record ValueFormat(String text) {
    static final ValueFormat JSON = new ValueFormat("json");
    private static final ValueFormat CONNECT = new ValueFormat("connect");

    static ValueFormat of(TypedValues json) {
        ValueSchema schema = json.schema();
        SchemaType type = json.schemaType();
        if (type == null) return schema.equals(ValueSchema.NONE) ? JSON : CONNECT;
        return of(type, schema.id().orElseThrow(), schema.messagePath());
    }

    static ValueFormat of(SchemaType type, SchemaId id, List<Integer> messagePath) {
        StringBuilder text = new StringBuilder(type.name().toLowerCase(Locale.ROOT)).append(':');
        switch (id) {
            case SchemaId.Id(int number) -> text.append(number);
            case SchemaId.Guid(UUID guid) -> text.append(guid);
        }
        messagePath.forEach(index -> text.append(':').append(index));
        return new ValueFormat(text.toString());
    }

    /// The binary formats of a table's rows, if it has recorded them.
    static List<ValueFormat> recordedIn(Columns columns) {
        return columns.origins().stream()
                .flatMap(origins -> origins.formats().stream())
                .map(ValueFormat::new)
                .filter(ValueFormat::isBinary)
                .toList();
    }

    /// Whether the producer has chosen the notations.
    boolean isJson() {
        return text.startsWith("json");
    }

    boolean isProtobuf() {
        return text.startsWith("protobuf");
    }

    /// Whether its schema says which fields a record has, and later versions change how it reads.
    boolean isBinary() {
        return text.startsWith("avro") || isProtobuf();
    }

    /// Empty without a schema id, or if the registry no longer has the schema.
    Optional<TopicSchemas.Reader> readerIn(TopicSchemas schemas) {
        Optional<SchemaId> id = Origins.schemaIdIn(text);
        if (id.isEmpty()) return Optional.empty();
        try {
            return Optional.of(schemas.reader(id.get(), messagePath()));
        } catch (InvalidPayloadException deleted) {
            return Optional.empty();
        }
    }

    /// Call it for a binary format. Empty if the registry no longer has the schema.
    Optional<Set<String>> laterNamesIn(TopicSchemas schemas) {
        try {
            return Optional.of(schemas.laterNames(Origins.schemaIdIn(text).orElseThrow(), messagePath()));
        } catch (InvalidPayloadException deleted) {
            return Optional.empty();
        }
    }

    private List<Integer> messagePath() {
        return Stream.of(text.split(":", -1)).skip(2).map(Integer::valueOf).toList();
    }
}

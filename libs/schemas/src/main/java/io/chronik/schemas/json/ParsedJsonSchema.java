package io.chronik.schemas.json;

import io.chronik.base.Lazy;
import io.chronik.schemas.CompatibilityCheck;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.DataType;
import io.chronik.schemas.FormChange;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.PayloadCodec;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.TypedReader;
import io.chronik.schemas.json.compatibility.SchemaComparison;
import io.chronik.schemas.json.graph.JsonText;
import io.chronik.schemas.json.graph.JsonTreeReader;
import io.chronik.schemas.json.graph.SchemaGraph;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A JSON Schema with its references resolved.
final class ParsedJsonSchema implements ParsedSchema {
    private final String canonicalText;
    private final @Nullable String title;
    private final SchemaGraph graph;
    private final Lazy<PayloadCodec> codec;

    ParsedJsonSchema(String canonicalText, @Nullable String title, SchemaGraph graph) {
        this.title = title;
        this.canonicalText = canonicalText;
        this.graph = graph;
        this.codec = new Lazy<>(() -> new JsonPayloadCodec(graph));
    }

    @Override
    public SchemaType type() {
        return SchemaType.JSON;
    }

    @Override
    public String canonicalText() {
        return canonicalText;
    }

    /// Sorts the members of objects. Arrays keep their order, which code generators use even in `enum`.
    @Override
    public String normalizedText() {
        return JsonText.sorted(JsonTreeReader.reread(canonicalText));
    }

    @Override
    public String prettyText() {
        return JsonText.pretty(canonicalText);
    }

    @Override
    public Optional<String> formatted(String format) {
        return Optional.empty();
    }

    @Override
    public CompatibilityReport checkCompatibility(ParsedSchema old, CompatibilityCheck check) {
        SchemaGraph oldGraph = ((ParsedJsonSchema) old).graph;
        return switch (check.direction()) {
            case BACKWARD -> SchemaComparison.compare(graph, oldGraph, check);
            case FORWARD -> SchemaComparison.compare(oldGraph, graph, check);
        };
    }

    @Override
    public TypedReader typedReader(List<Integer> messagePath, List<ParsedSchema> later) throws InvalidPayloadException {
        return new AsWritten(codec(messagePath), JsonDataTypes.of(graph.root()));
    }

    /// JSON Schema has no aliases, and its defaults are only annotations.
    private record AsWritten(PayloadCodec codec, DataType dataType) implements TypedReader {
        @Override
        public String toJson(ByteBuffer payload) throws InvalidPayloadException {
            return codec.toJson(payload);
        }

        /// Whoever parses the JSON keeps only one of two properties with the same name.
        @Override
        public boolean showsAll(ByteBuffer payload) {
            return JsonText.hasUniqueNames(payload);
        }

        @Override
        public FormChange changeSince(TypedReader former) {
            return new Unchanged(Map.of(), FormChange.Extent.NONE);
        }
    }

    private record Unchanged(Map<List<String>, String> renames, FormChange.Extent extent) implements FormChange {
        @Override
        public String apply(String json) {
            return json;
        }
    }

    @Override
    public Optional<String> recordName(List<Integer> messagePath) {
        return Optional.ofNullable(title);
    }

    @Override
    public PayloadCodec codec(List<Integer> messagePath) throws InvalidPayloadException {
        if (!messagePath.isEmpty()) throw new InvalidPayloadException("a JSON Schema has no message indexes");
        return codec.get();
    }
}

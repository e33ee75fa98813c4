package io.chronik.cli.copy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.chronik.admin.record.Filter;
import io.chronik.admin.record.FilterHint;
import io.chronik.admin.record.FilterMatcher;
import io.chronik.admin.schema.Decoded;
import io.chronik.admin.schema.FieldRenames;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RecordEncoders;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaCache;
import io.chronik.admin.schema.UsedSchema;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.schemas.SchemaType;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/// Selects the records of a copy, and removes fields and headers from them. One thread.
final class RecordChanges {
    /// What a field usually has by default.
    private static final Set<String> EMPTY_VALUES = Set.of("", "null", "0", "0.0", "false");

    private final boolean hasFilter;
    private final FilterMatcher filter;
    private final FieldDropper fields;
    private final List<String> droppedHeaders;
    private final RecordDecoder decoder;
    private final RecordEncoders encoders;
    private final Map<String, Long> dropCounts = new TreeMap<>();

    /// Keyed by schema: the values that the dropped fields of its first record were read with.
    private final Map<Optional<UsedSchema>, Set<String>> defaults = new HashMap<>();

    RecordChanges(
            Filter filter,
            List<String> droppedFields,
            List<String> droppedHeaders,
            RegistryClient registry,
            boolean isRaw) {
        hasFilter = !filter.equals(Filter.ALL);
        this.filter = new FilterMatcher(filter);
        this.fields = new FieldDropper(droppedFields);
        this.droppedHeaders = droppedHeaders;
        decoder =
                isRaw ? RecordDecoder.NONE : new RecordDecoder(registry, new SchemaCache(), System::currentTimeMillis);
        encoders = new RecordEncoders(registry);
        droppedFields.forEach(path -> dropCounts.put(path, 0L));
    }

    /// @throws Failure if the filter cannot read it
    boolean includes(ConsumerRecord<byte[], byte[]> record) {
        if (!hasFilter) return true;
        for (RecordPart part : RecordPart.values()) {
            byte[] data = part == RecordPart.KEY ? record.key() : record.value();
            if (data != null
                    && decoder.decode(record.topic(), part, idOf(record, part), ByteBuffer.wrap(data))
                            instanceof Decoded.Undecodable(String reason))
                throw failure(
                        record,
                        new Failure("the filter cannot read its " + part.field() + ": " + reason
                                + " (--raw turns decoding off)"));
        }
        return filter.matches(record, decoder);
    }

    Optional<FilterHint> filterHint() {
        return filter.hint();
    }

    /// How many records each field has been dropped from.
    Map<String, Long> dropCounts() {
        return dropCounts;
    }

    List<Header> headers(ConsumerRecord<byte[], byte[]> record) {
        return Arrays.stream(record.headers().toArray())
                .filter(header -> !droppedHeaders.contains(header.key()))
                .toList();
    }

    /// @throws Failure if it may have a field that cannot be dropped
    byte @Nullable [] value(ConsumerRecord<byte[], byte[]> record) {
        byte[] value = record.value();
        if (value == null || fields.paths().isEmpty()) return value;
        try {
            ByteBuffer id = idOf(record, RecordPart.VALUE);
            Decoded decoded = decoder.decode(record.topic(), RecordPart.VALUE, id, ByteBuffer.wrap(value));
            Optional<UsedSchema> schema =
                    decoded instanceof Decoded.AsJson json ? Optional.of(json.schema()) : Optional.empty();
            FieldRenames renames = schema.isPresent() ? renamesOf(record, value) : FieldRenames.NONE;
            Map<String, String> given = new HashMap<>();
            for (String path : fields.paths()) {
                given.put(path, path);
                schema.flatMap(used -> renames.pathIn(used, path)).ifPresent(own -> given.putIfAbsent(own, path));
            }
            FieldDropper.Result result = new FieldDropper(given.keySet())
                    .drop(
                            switch (decoded) {
                                case Decoded.AsJson json -> json.json();
                                case Decoded.Plain _, Decoded.Typed _ -> text(value);
                                case Decoded.Undecodable(String reason) ->
                                    throw new Failure("it cannot be decoded: " + reason);
                            });
            result.found().forEach(path -> dropCounts.merge(requireNonNull(given.get(path)), 1L, Long::sum));
            // Protobuf keeps fields that its schema lacks, which encoding it again leaves out.
            byte[] copy = result.found().isEmpty()
                            && schema.filter(used -> used.type() == SchemaType.PROTOBUF)
                                    .isEmpty()
                    ? value
                    : schema.map(used ->
                                    encoders.encode(record.topic(), RecordPart.VALUE, result.json(), used, id != null))
                            .orElseGet(() -> result.json().getBytes(UTF_8));
            requireDropped(record, copy, result.json(), schema);
            return copy;
        } catch (Failure e) {
            throw failure(record, e);
        }
    }

    private FieldRenames renamesOf(ConsumerRecord<byte[], byte[]> record, byte[] value) {
        return switch (decoder.typed(
                record.topic(), RecordPart.VALUE, idOf(record, RecordPart.VALUE), ByteBuffer.wrap(value))) {
            case Decoded.Typed typed -> decoder.renames(record.topic(), RecordPart.VALUE, typed);
            case Decoded.Undecodable(String reason) when decoder.isRegistryUnavailable() -> throw new Failure(reason);
            case Decoded.Undecodable _, Decoded.AsJson _, Decoded.Plain _ -> FieldRenames.NONE;
        };
    }

    /// Filters and SQL read a record with the latest schema, or without its envelope, and may so still find a dropped
    /// field. That is harmless only if they find a default, which is not in the record and never varies.
    private void requireDropped(
            ConsumerRecord<byte[], byte[]> record, byte[] copy, String json, Optional<UsedSchema> schema) {
        Decoded read =
                decoder.typed(record.topic(), RecordPart.VALUE, idOf(record, RecordPart.VALUE), ByteBuffer.wrap(copy));
        if (!(read instanceof Decoded.Typed typed)) return;
        FieldDropper.Result remaining = fields.drop(typed.json());
        Set<String> values = new HashSet<>(remaining.values());
        if (schema.isPresent()) values.removeAll(EMPTY_VALUES);
        if (values.isEmpty()) return;
        if (values.stream().anyMatch(each -> json.contains(Json.line(each)) || json.contains(":" + each))
                || !values.equals(defaults.computeIfAbsent(schema, _ -> values)))
            throw new Failure("it has the field " + String.join(", ", new TreeSet<>(remaining.found()))
                    + " under another path; drop that too, as `chronik consume` shows it");
    }

    static @Nullable ByteBuffer idOf(ConsumerRecord<byte[], byte[]> record, RecordPart part) {
        Header id = record.headers().lastHeader(part.header());
        return id == null || id.value() == null ? null : ByteBuffer.wrap(id.value());
    }

    static Failure failure(ConsumerRecord<byte[], byte[]> record, Failure cause) {
        return new Failure(
                "the record at offset " + record.offset() + " of " + record.topic() + "-" + record.partition()
                        + " cannot be copied: " + cause.getMessage(),
                cause);
    }

    private static String text(byte[] value) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(value)).toString().replaceFirst("^\\x{feff}", "");
        } catch (CharacterCodingException e) {
            throw new Failure("it is not text, so no field can be dropped from it", e);
        }
    }
}

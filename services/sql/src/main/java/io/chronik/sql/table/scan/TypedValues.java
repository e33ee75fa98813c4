package io.chronik.sql.table.scan;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.schema.RecordPart;
import io.chronik.schemas.DataType;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.TypedReader;
import io.chronik.schemas.connect.ConnectDeletes;
import io.chronik.schemas.connect.ConnectEnvelope;
import io.chronik.sql.table.columns.TopicShape;
import io.chronik.sql.table.columns.ValueSchema;
import io.chronik.sql.table.json.JsonScanner;
import io.chronik.sql.table.json.MemberPositions;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/// Finds the [typed form][io.chronik.schemas.TypedReader] of a record's value: the value itself, or its decoded form if
/// it has a schema. The accessors describe the record that was last read. Not thread-safe.
public final class TypedValues {
    private final TopicSchemas schemas;
    private final MemberPositions members;
    private final IdentityHashMap<DataType, ValueSchema> envelopes = new IdentityHashMap<>();
    private byte[] array = {};
    private int start;
    private int end;
    private ValueSchema schema = ValueSchema.NONE;
    private TopicSchemas.@Nullable Payload payload;
    private @Nullable TypedReader typedReader;
    private @Nullable String schemaProblem;
    private boolean isLossyEnvelope;

    public TypedValues(TopicSchemas schemas, MemberPositions members) {
        this.schemas = schemas;
        this.members = members;
    }

    /// Reads a record that is not a tombstone, and returns whether its value is JSON.
    public boolean read(CommittedRecords record) {
        byte[] in = record.array();
        int from = record.valueStart();
        int to = from + record.valueLength();
        // An object needs no schema to be read, so the usual record costs no look at its headers.
        return (from < to && in[from] == '{' && readPlain(in, from, to)) || readWithSchema(record);
    }

    /// Like [#read], but also finds a schema that only a header names.
    public boolean readWithSchema(CommittedRecords record) {
        schemaProblem = null;
        try {
            TopicSchemas.Payload found = schemas.find(RecordPart.VALUE, record);
            if (found != null) return readTyped(found);
        } catch (InvalidPayloadException e) {
            schemaProblem = String.valueOf(e.getMessage());
            return false;
        }
        byte[] in = record.array();
        int from = record.valueStart();
        boolean hasByteOrderMark = record.valueLength() > 3
                && in[from] == (byte) 0xEF
                && in[from + 1] == (byte) 0xBB
                && in[from + 2] == (byte) 0xBF;
        return readPlain(in, hasByteOrderMark ? from + 3 : from, from + record.valueLength());
    }

    private boolean readTyped(TopicSchemas.Payload found) throws InvalidPayloadException {
        TopicSchemas.Reader reader = schemas.reader(found.id(), found.body().messagePath());
        payload = found;
        typedReader = reader.typed();
        schema = reader.schema();
        try {
            return scan(reader.typed().toJson(found.body().payload()));
        } catch (InvalidPayloadException e) {
            throw new InvalidPayloadException(
                    "it does not match the schema with " + found.id() + ": " + e.getMessage());
        }
    }

    private boolean readPlain(byte[] in, int from, int to) {
        payload = null;
        schema = ValueSchema.NONE;
        if (!scan(in, from, to)) return false;
        ConnectEnvelope envelope = ConnectEnvelope.Start.isIn(in, from, to) ? ConnectEnvelope.read(in, from, to) : null;
        isLossyEnvelope = envelope != null && !envelope.showsAll();
        if (envelope == null) return true;
        if (envelopes.size() > TopicShape.MAX_COLUMNS) envelopes.clear();
        schema = envelopes.computeIfAbsent(envelope.dataType(), ValueSchema::of);
        return scan(envelope.json());
    }

    private boolean scan(String json) {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        return scan(bytes, 0, bytes.length);
    }

    private boolean scan(byte[] in, int from, int to) {
        array = in;
        start = JsonScanner.space(in, from, to);
        end = start < to && in[start] == '{'
                ? JsonScanner.object(in, start, to, members)
                : JsonScanner.value(in, start, to);
        return end >= 0 && JsonScanner.space(in, end, to) == to;
    }

    /// The text of `_value` for a record that is JSON: as `chronik consume` shows it.
    @SuppressWarnings("ReferenceEquality") // Whether the JSON is the stored bytes, and not a decoded copy.
    public byte @Nullable [] shown(CommittedRecords record) {
        try {
            if (payload != null) return payload.shown();
        } catch (InvalidPayloadException tooLarge) {
            return RecordTexts.value(record);
        }
        return array == record.array() ? Arrays.copyOfRange(array, start, end) : RecordTexts.value(record);
    }

    /// Whether a value that is not JSON names a schema, and so has fields that cannot be read.
    boolean hasUnreadableFields() {
        return schemaProblem != null;
    }

    /// Why the value is not JSON.
    public String problem() {
        return schemaProblem != null
                ? schemaProblem
                : "it is not valid JSON in UTF-8, or has more than " + JsonScanner.MAX_DEPTH + " levels";
    }

    /// Whether the value says that its key's row was deleted. Valid if the value is JSON.
    public boolean isDelete() {
        if (array[start] != '{') return array[start] == 'n';
        return members.mayDelete()
                && ConnectDeletes.isDelete(new String(array, start, end - start, StandardCharsets.UTF_8));
    }

    /// Null for plain JSON and for an envelope.
    public @Nullable SchemaType schemaType() {
        return payload == null ? null : payload.schema().type();
    }

    /// Whether the typed form has all that the value says.
    public boolean showsAll() {
        if (payload == null) return !isLossyEnvelope;
        return typedReader != null && typedReader.showsAll(payload.body().payload());
    }

    /// The same object for records with the same schema.
    public ValueSchema schema() {
        return schema;
    }

    void addTo(TopicShape shape) {
        shape.add(schema, array, start, end);
    }

    /// Valid if the value is an object.
    public MemberPositions members() {
        return members;
    }

    public byte[] array() {
        return array;
    }

    public int start() {
        return start;
    }

    public int end() {
        return end;
    }
}

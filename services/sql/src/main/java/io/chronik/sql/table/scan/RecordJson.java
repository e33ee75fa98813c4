package io.chronik.sql.table.scan;

import io.chronik.admin.scan.RecordCursor;
import io.chronik.admin.schema.RecordPart;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.sql.table.json.JsonScanner;
import io.chronik.sql.table.json.MemberPositions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the JSON in the value of a record: the value itself, or its decoded form if it has a schema. The accessors
/// describe the record that was last read. Not thread-safe.
final class RecordJson {
    private final TopicSchemas schemas;
    private final MemberPositions members;
    private byte[] array = {};
    private int start;
    private int end;
    private TopicSchemas.@Nullable Decoded decoded;
    private @Nullable String problem;

    /// @param fields the members whose positions are wanted
    RecordJson(TopicSchemas schemas, List<String> fields) {
        this.schemas = schemas;
        members = new MemberPositions(fields);
    }

    /// Reads a record that is not a tombstone, and returns whether its value is JSON.
    boolean read(RecordCursor record) {
        decoded = null;
        problem = null;
        byte[] in = record.array();
        int from = record.valueStart();
        int to = from + record.valueLength();
        // An object needs no schema to be read, so the usual record costs no look at its headers.
        return (from < to && in[from] == '{' && scan(in, from, to)) || readWithSchema(record);
    }

    /// Like [#read], but also finds a schema that only a header names.
    boolean readWithSchema(RecordCursor record) {
        problem = null;
        decoded = null;
        try {
            decoded = schemas.decode(RecordPart.VALUE, record);
        } catch (InvalidPayloadException e) {
            problem = String.valueOf(e.getMessage());
            return false;
        }
        if (decoded != null) return scan(decoded.json(), 0, decoded.json().length);
        byte[] in = record.array();
        int from = record.valueStart();
        boolean hasByteOrderMark = record.valueLength() > 3
                && in[from] == (byte) 0xEF
                && in[from + 1] == (byte) 0xBB
                && in[from + 2] == (byte) 0xBF;
        return scan(in, hasByteOrderMark ? from + 3 : from, from + record.valueLength());
    }

    private boolean scan(byte[] in, int from, int to) {
        array = in;
        start = JsonScanner.space(in, from, to);
        end = start < to && in[start] == '{'
                ? JsonScanner.object(in, start, to, members)
                : JsonScanner.value(in, start, to);
        return end >= 0 && JsonScanner.space(in, end, to) == to;
    }

    /// Why the value is not JSON.
    String problem() {
        return problem != null
                ? problem
                : "it is not valid JSON in UTF-8, or has more than " + JsonScanner.MAX_DEPTH + " levels";
    }

    TopicSchemas.@Nullable Decoded decoded() {
        return decoded;
    }

    /// Valid if the value is an object.
    MemberPositions members() {
        return members;
    }

    byte[] array() {
        return array;
    }

    int start() {
        return start;
    }

    int end() {
        return end;
    }
}

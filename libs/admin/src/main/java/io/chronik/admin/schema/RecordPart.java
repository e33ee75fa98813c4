package io.chronik.admin.schema;

import io.chronik.schemas.wire.WireFormat;

/// The two parts of a record that can have a schema.
public enum RecordPart {
    KEY("key", WireFormat.KEY_HEADER),
    VALUE("value", WireFormat.VALUE_HEADER);

    private final String field;
    private final String header;

    RecordPart(String field, String header) {
        this.field = field;
        this.header = header;
    }

    /// The part's name in JSON and in messages.
    public String field() {
        return field;
    }

    /// The header that can hold the part's schema id.
    public String header() {
        return header;
    }
}

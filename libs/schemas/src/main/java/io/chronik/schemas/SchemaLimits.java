package io.chronik.schemas;

/// Limits that bound the time, memory and stack that one schema or payload can take.
public final class SchemaLimits {
    /// The size of one schema's text in UTF-8.
    public static final int MAX_SCHEMA_BYTES = 1024 * 1024;

    /// The direct and indirect references of one schema.
    public static final int MAX_DEPENDENCIES = 1_000;

    /// The size of one schema together with its direct and indirect references.
    public static final int MAX_TOTAL_BYTES = 8 * MAX_SCHEMA_BYTES;

    /// The nesting of a schema's text, and of a payload.
    public static final int MAX_DEPTH = 100;

    /// The JSON text that one payload is decoded to.
    public static final int MAX_DECODED_CHARS = 16 * 1024 * 1024;

    private SchemaLimits() {}
}

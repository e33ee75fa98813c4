package io.chronik.admin.schema;

/// The result of decoding a key or value.
public sealed interface Decoded {
    Decoded PLAIN = new Plain();

    /// The bytes have no schema.
    record Plain() implements Decoded {}

    record AsJson(String json, UsedSchema schema) implements Decoded {}

    /// The bytes seem to have a schema, but cannot be decoded.
    record Undecodable(String reason) implements Decoded {}
}

package io.chronik.admin.schema;

import io.chronik.schemas.DataType;
import java.util.Optional;

/// The result of decoding a key or value.
public sealed interface Decoded {
    Decoded PLAIN = new Plain();

    /// The bytes have no schema.
    record Plain() implements Decoded {}

    record AsJson(String json, UsedSchema schema) implements Decoded {}

    /// The [typed form][io.chronik.schemas.TypedReader], which only [RecordDecoder#typed] returns.
    ///
    /// @param basis empty if no later version of a schema can change the JSON
    /// @param lookup of the later versions. Empty for a record without a schema id.
    record Typed(String json, DataType type, Optional<LaterVersions.Basis> basis, Optional<SchemaLookup> lookup)
            implements Decoded {}

    /// The bytes seem to have a schema, but cannot be decoded.
    record Undecodable(String reason) implements Decoded {}
}

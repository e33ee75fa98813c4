package io.chronik.schemas;

/// How closely a schema must follow its format's specification.
public enum Strictness {
    /// The mode for new schemas.
    STRICT,
    /// The mode for imported and stored schemas, which another registry may have accepted with flaws such as invalid
    /// Avro defaults or names.
    LENIENT
}

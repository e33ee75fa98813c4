package io.chronik.registry.api;

import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.Strictness;

/// Parses a schema of any format.
@FunctionalInterface
public interface SchemaParsing {
    ParsedSchema parse(SchemaSource source, Strictness strictness) throws InvalidSchemaException;
}

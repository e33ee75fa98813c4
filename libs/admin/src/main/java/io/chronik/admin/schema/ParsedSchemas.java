package io.chronik.admin.schema;

import io.chronik.base.BoundedCache;
import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import java.util.Optional;

/// Parses each schema once for the whole process. Users can share it, because each fetches the text with their own
/// permissions. Thread-safe.
public final class ParsedSchemas {
    private static final BoundedCache<SchemaSource, ParsedSchema> PARSED =
            new BoundedCache<>(Cap.of("schemas.parsed.chars", 4 << 20, 1));

    private ParsedSchemas() {}

    /// @throws Failure if the schema is invalid
    public static ParsedSchema of(SchemaSource source) {
        ParsedSchema schema = PARSED.get(source);
        if (schema == null) {
            schema = RegistryClient.parse(source);
            PARSED.put(source, schema, chars(source));
        }
        return schema;
    }

    static Optional<ParsedSchema> ifValid(SchemaSource source) {
        try {
            return Optional.of(of(source));
        } catch (Failure invalid) {
            return Optional.empty();
        }
    }

    static long chars(SchemaSource source) {
        return source.text().length()
                + source.dependencies().stream()
                        .mapToLong(dependency -> dependency.text().length())
                        .sum();
    }
}

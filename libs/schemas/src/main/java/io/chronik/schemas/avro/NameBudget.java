package io.chronik.schemas.avro;

import io.chronik.schemas.InvalidSchemaException;

/// Bounds the names in a schema and its references. Avro builds a full name for each definition, alias and use of a
/// type, and a placeholder record for each use that it cannot resolve yet, so a few bytes of text can take kilobytes.
final class NameBudget {
    private static final int MAX_NAME_CHARS = 1_000;
    private static final int MAX_NAMES = 50_000;
    private static final int MAX_TOTAL_CHARS = 4_000_000;

    private int names;
    private int totalChars;

    void add(FieldPath path, String fullName) throws InvalidSchemaException {
        requireShort(path, fullName);
        totalChars += fullName.length();
        if (++names > MAX_NAMES) {
            throw new InvalidSchemaException(path + ": the schema and its references have more than " + MAX_NAMES
                    + " definitions, aliases and uses of named types. Split the schema");
        }
        if (totalChars > MAX_TOTAL_CHARS) {
            throw new InvalidSchemaException(path + ": the full names of types, their aliases and their uses have more"
                    + " than " + MAX_TOTAL_CHARS + " characters in total. Use shorter namespaces, or split the schema");
        }
    }

    static void requireShort(FieldPath path, String name) throws InvalidSchemaException {
        if (name.length() > MAX_NAME_CHARS) {
            throw new InvalidSchemaException(
                    path + ": a name, including any namespace, is longer than " + MAX_NAME_CHARS + " characters");
        }
    }
}

package io.chronik.schemas.protobuf.descriptor;

import io.chronik.schemas.InvalidSchemaException;
import java.util.HashMap;
import java.util.Map;

/// Where each declaration of a file starts, by its full name. Empty for a serialized descriptor.
final class Positions {
    private final Map<String, ProtoToken> starts = new HashMap<>();

    /// Of two declarations with one name the later is kept, which is the one to report.
    void put(String fullName, ProtoToken start) throws InvalidSchemaException {
        if (fullName.length() > DerivedNames.MAX_CHARS) {
            throw start.error("the full name is longer than the limit of " + DerivedNames.MAX_CHARS + " characters");
        }
        starts.put(fullName, start);
    }

    /// What stands for a full name in the case of an import.
    static String importStatement(String fileName) {
        return "import " + Literals.quote(fileName);
    }

    InvalidSchemaException error(String fullName, String reason) {
        ProtoToken start = starts.get(fullName);
        String message = fullName + ": " + reason;
        return start == null ? new InvalidSchemaException(message) : start.error(message);
    }
}

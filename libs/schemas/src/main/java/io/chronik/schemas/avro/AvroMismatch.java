package io.chronik.schemas.avro;

import io.chronik.schemas.SchemaLimits;

/// A value does not match its type. The path to the value is added while the stack unwinds, so that valid values do
/// not pay for it.
final class AvroMismatch extends Exception {
    private static final long serialVersionUID = 1;
    private static final int MAX_PATH_CHARS = 300;

    private final boolean limit;
    private String path = "";

    AvroMismatch(String reason) {
        this(reason, false);
    }

    private AvroMismatch(String reason, boolean limit) {
        super(reason, null, false, false);
        this.limit = limit;
    }

    /// A limit was exceeded, so no other branch of a union is to be tried.
    static AvroMismatch limit(String reason) {
        return new AvroMismatch(reason, true);
    }

    /// Returns the depth of the values inside a record, array or map that is at `depth`.
    static int descend(int depth) throws AvroMismatch {
        if (depth >= SchemaLimits.MAX_DEPTH) {
            throw limit("values are nested more than " + SchemaLimits.MAX_DEPTH + " levels deep");
        }
        return depth + 1;
    }

    boolean isLimit() {
        return limit;
    }

    AvroMismatch inField(String name) {
        return inside("." + name);
    }

    /// Entries of a map are also given by their index, because keys are record contents.
    AvroMismatch inItem(long index) {
        return inside("[" + index + "]");
    }

    /// The place and the reason.
    ///
    /// @param root the name of the top-level type, or an empty string
    String describe(String root) {
        String place = root.isEmpty() && path.startsWith(".") ? path.substring(1) : root + path;
        return place.isEmpty() ? String.valueOf(getMessage()) : place + ": " + getMessage();
    }

    private AvroMismatch inside(String step) {
        path = step + (path.length() > MAX_PATH_CHARS ? path.substring(0, MAX_PATH_CHARS) + "..." : path);
        return this;
    }
}

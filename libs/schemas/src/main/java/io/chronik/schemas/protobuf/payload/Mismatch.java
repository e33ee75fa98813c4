package io.chronik.schemas.protobuf.payload;

import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaLimits;

/// A payload or its JSON does not match the schema. Each level adds its field as the exception passes, so that valid
/// input costs no bookkeeping. The reason never contains a value.
final class Mismatch extends Exception {
    private static final long serialVersionUID = 1;
    private static final int MAX_PATH_CHARS = 300;

    private String path = "";

    Mismatch(String reason) {
        super(reason, null, false, false);
    }

    static void requireDepth(int depth) throws Mismatch {
        if (depth > SchemaLimits.MAX_DEPTH) {
            throw new Mismatch("messages are nested deeper than the limit of " + SchemaLimits.MAX_DEPTH + " levels");
        }
    }

    Mismatch at(String field) {
        path = "." + field + path;
        if (path.length() > MAX_PATH_CHARS) path = path.substring(0, MAX_PATH_CHARS) + "...";
        return this;
    }

    InvalidPayloadException in(MessageLayout root) {
        return new InvalidPayloadException(root.descriptor().getFullName() + path + ": " + getMessage());
    }
}

package io.chronik.schemas;

/// A schema cannot be parsed, or exceeds a limit. The message names the place: a line and column, or a field.
public final class InvalidSchemaException extends Exception {
    private static final long serialVersionUID = 1;

    public InvalidSchemaException(String message) {
        super(message, null, false, false);
    }
}

package io.chronik.schemas;

/// A payload does not match its schema, or exceeds a limit. The message names the field and the reason. It never
/// contains values from the payload, because it is logged.
public final class InvalidPayloadException extends Exception {
    private static final long serialVersionUID = 1;

    public InvalidPayloadException(String message) {
        super(message, null, false, false);
    }
}

package io.chronik.registry.state;

/// A record of the registry's topic is corrupt, or has a format of a newer release. Skipping it could give an id twice.
public final class UnreadableRecordException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnreadableRecordException(String reason) {
        super("Cannot read a record of the schema registry: " + reason);
    }
}

package io.chronik.registry.state;

/// Which writes a subject, a context or the whole registry accepts. The names are stored.
public enum Mode {
    READWRITE,
    READONLY,
    /// Read-only, whatever modes the subjects below it have.
    READONLY_OVERRIDE,
    /// Schemas arrive with their ids and versions, and are not checked for compatibility.
    IMPORT;

    public boolean isReadOnly() {
        return this == READONLY || this == READONLY_OVERRIDE;
    }
}

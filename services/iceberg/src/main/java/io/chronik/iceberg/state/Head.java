package io.chronik.iceberg.state;

import java.util.Optional;

/// What the built-in catalog has under a name.
///
/// @param version empty if the table was dropped
public record Head(TableState.Source source, Optional<TableVersion> version) {
    /// The topic whose ACLs apply to the table.
    public String topic() {
        return source.topic();
    }
}

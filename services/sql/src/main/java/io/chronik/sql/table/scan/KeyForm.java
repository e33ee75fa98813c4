package io.chronik.sql.table.scan;

import io.chronik.schemas.wire.SchemaId;
import java.util.Optional;

/// Which schema a key names, and how. The bytes of one key differ between forms, and its text does not.
///
/// @param id empty if it names none
/// @param isInHeader false for a prefix, which a binary number can also seem to have
public record KeyForm(Optional<SchemaId> id, boolean isInHeader) {
    public static final KeyForm PLAIN = new KeyForm(Optional.empty(), false);
}

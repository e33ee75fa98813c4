package io.chronik.console.schemas;

import io.chronik.admin.schema.SchemaVersion;
import io.chronik.schemas.SchemaType;
import java.util.Optional;

/// A version without its schema's text.
record VersionSummary(int version, int id, Optional<String> guid, SchemaType schemaType, boolean deleted) {
    static VersionSummary of(SchemaVersion version) {
        return new VersionSummary(
                version.version(),
                version.id(),
                version.guid(),
                version.definition().type(),
                version.deleted());
    }
}

package io.chronik.iceberg.state;

import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.StoredKeys;
import io.chronik.sql.table.scan.KeyForm;
import io.chronik.sql.table.scan.TopicSchemas;
import java.util.Optional;

/// Keeps the keys of a table of latest rows those of SQL. The keys of a schema that was deleted stay as they are.
public record KeyMeanings(TopicSchemas schemas) {
    /// The columns once the keys whose schema has arrived are decoded.
    ///
    /// @throws TableStopped if the table may have told keys apart otherwise than SQL does now, because a
    ///     replaced row or a merged tombstone never returns
    public Columns follow(Columns columns) {
        StoredKeys keys = StoredKeys.of(columns);
        keys.decoded().forEach((form, digest) -> {
            if (!schemas.digestOf(form).orElse(digest).equals(digest))
                throw TableStopped.misread(
                        "the table's keys with the schema " + form.id().orElseThrow() + " were decoded");
        });
        for (KeyForm form : keys.raw()) {
            Optional<String> digest = schemas.digestOf(form);
            if (digest.isEmpty()) continue;
            if (keys.hasOnly(form)) return StoredKeys.decoding(columns, form, digest.get());
            throw TableStopped.needsAnotherTable("the table has keys that were stored without their schema ("
                    + form.id().orElseThrow() + "), and that may be the same as others;");
        }
        return columns;
    }
}

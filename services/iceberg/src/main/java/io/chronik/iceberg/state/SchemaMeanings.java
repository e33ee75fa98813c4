package io.chronik.iceberg.state;

import io.chronik.admin.schema.BoundSubjects;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaLookup;
import io.chronik.protocol.Failure;
import io.chronik.schemas.wire.SchemaId;
import java.util.Optional;

/// Checks that the schema ids in a table's rows still mean the same schemas. A row cannot be decoded again with another
/// one, because it lacks the record's bytes. The rows of a schema that was deleted stay as they are.
public record SchemaMeanings(RegistryClient registry, String topic, RowDecoding known) {
    /// @throws TableStopped if one does not
    /// @throws Failure if the registry does not respond
    public void requireUnchanged() {
        BoundSubjects now = new BoundSubjects(registry, topic);
        BoundSubjects earlier = BoundSubjects.ignoringSettings(registry, topic);
        for (SchemaId id : known.schemaIds()) {
            Optional<String> is = digestOf(now, id);
            Optional<String> was = known.columns()
                    .origins()
                    .flatMap(origins -> origins.digestOf(id))
                    .or(() -> digestOf(earlier, id));
            if (is.isPresent() && was.isPresent() && !is.equals(was))
                throw TableStopped.misread("the table's rows with the schema " + id + " were decoded");
        }
    }

    private static Optional<String> digestOf(BoundSubjects subjects, SchemaId id) {
        return subjects.findSource(RecordPart.VALUE, id)
                .map(source -> SchemaLookup.found(RecordPart.VALUE, id, source).answer());
    }
}

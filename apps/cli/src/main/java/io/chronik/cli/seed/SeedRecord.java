package io.chronik.cli.seed;

import io.chronik.admin.record.NewRecord;
import io.chronik.admin.schema.RecordEncoders;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A record in a seed file. One that names a schema is encoded later, when the registry is available.
record SeedRecord(int entryNumber, JsonObject entry, NewRecord unencoded) {
    private static final List<String> PLAIN_FIELDS =
            List.of("partition", "key", "keyEncoding", "value", "valueEncoding", "headers");

    static SeedRecord of(int entryNumber, JsonObject entry) {
        Map<String, Optional<String>> plain = new HashMap<>(entry.fields());
        plain.keySet().retainAll(PLAIN_FIELDS);
        return new SeedRecord(entryNumber, entry, NewRecord.of(new JsonObject(plain), 0));
    }

    NewRecord encode(RecordEncoders encoders) {
        try {
            return NewRecord.of(entry, 0, encoders);
        } catch (Failure e) {
            throw new Failure("entry " + entryNumber + ": " + e.getMessage(), e);
        }
    }
}

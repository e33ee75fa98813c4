package io.chronik.iceberg.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.StoredKeys;
import io.chronik.sql.table.scan.KeyForm;
import io.chronik.sql.table.scan.TopicSchemas;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keeps the keys of a table of latest rows those of SQL. The keys of a schema that was deleted stay as they are.
public record KeyMeanings(TopicSchemas schemas) {
    /// The columns once the keys whose schema has arrived are decoded.
    ///
    /// @throws TableStopped if the table may have told keys apart otherwise than SQL does now, because a
    ///     replaced row or a merged tombstone never returns
    public Columns follow(Columns stored) {
        Columns columns = checkGroups(stored);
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

    /// Any schema that arrives for a group of raw keys may be theirs.
    ///
    /// @return with the present schemas of the groups that are new
    public Columns checkGroups(Columns columns) {
        Map<String, String> groups = StoredKeys.of(columns).groups();
        if (groups.isEmpty()) return columns;
        List<KeyForm> forms = schemas.allIds().stream()
                .flatMap(id -> Stream.of(new KeyForm(Optional.of(id), false), new KeyForm(Optional.of(id), true)))
                .toList();
        Columns checked = columns;
        for (var group : groups.entrySet()) {
            String ids = forms.stream()
                    .filter(form -> StoredKeys.groupOf(form).equals(group.getKey()))
                    .filter(form -> schemas.digestOf(form).isPresent())
                    .map(form -> form.id().orElseThrow().toString())
                    .sorted()
                    .collect(Collectors.joining());
            String digest = UUID.nameUUIDFromBytes(ids.getBytes(UTF_8)).toString();
            if (group.getValue().isEmpty()) checked = StoredKeys.withGroup(checked, group.getKey(), digest);
            else if (!group.getValue().equals(digest))
                throw TableStopped.needsAnotherTable(
                        "the table has keys of many ids that were stored without their schema, which the registry may have now;");
        }
        return checked;
    }
}

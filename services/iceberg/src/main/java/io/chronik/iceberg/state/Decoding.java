package io.chronik.iceberg.state;

import io.chronik.admin.schema.LaterVersions;
import io.chronik.iceberg.columns.Columns;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// How the rows of a table were made from their records.
///
/// @param bases the versions of the subjects by which they were resolved
/// @param errorRecords how many were written with an `_error`
/// @param obstacle why a rewrite would lose values, as a clause
public record Decoding(Columns columns, Set<LaterVersions.Basis> bases, long errorRecords, Optional<String> obstacle) {
    public static final Decoding NONE = new Decoding(Columns.NONE, Set.of(), 0, Optional.empty());

    public Decoding with(Optional<String> newObstacle) {
        return new Decoding(columns, bases, errorRecords, newObstacle);
    }

    /// After more rows were written. Only the newest basis of a subject is kept.
    public Decoding plus(Columns next, Collection<LaterVersions.Basis> used, long errors) {
        Map<String, LaterVersions.Basis> bySubject = new TreeMap<>();
        bases.forEach(basis -> bySubject.put(basis.subject(), basis));
        boolean hasNewVersion = false;
        for (LaterVersions.Basis basis : used) {
            LaterVersions.Basis former = bySubject.put(basis.subject(), basis);
            // Records can arrive before their schema, as in a migration.
            hasNewVersion |= former == null ? errorRecords > 0 : !former.equals(basis);
        }
        return new Decoding(
                hasNewVersion ? next.stale() : next,
                new LinkedHashSet<>(bySubject.values()),
                errorRecords + errors,
                hasNewVersion || !next.equals(columns) ? Optional.empty() : obstacle);
    }
}

package io.chronik.iceberg.state;

import io.chronik.admin.schema.LaterVersions;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.FormerNames;
import io.chronik.iceberg.columns.Origins;
import io.chronik.schemas.wire.SchemaId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// How the rows of a table were made from their records.
///
/// @param bases the versions of the subjects by which they were resolved
/// @param errorRecords how many were written with an `_error`
/// @param obstacle why an earlier release did not rewrite the table
public record RowDecoding(
        Columns columns,
        Set<LaterVersions.Basis> bases,
        long errorRecords,
        Optional<String> obstacle,
        Optional<TableConversion> conversion,
        Optional<FormerNames> formerNames) {
    public static final RowDecoding NONE =
            new RowDecoding(Columns.NONE, Set.of(), 0, Optional.empty(), Optional.empty(), Optional.empty());

    public RowDecoding with(Columns next, Set<LaterVersions.Basis> nextBases) {
        return new RowDecoding(next, nextBases, errorRecords, Optional.empty(), conversion, formerNames);
    }

    public RowDecoding with(Columns next) {
        return with(next, bases);
    }

    public RowDecoding with(Optional<TableConversion> next) {
        return new RowDecoding(columns, bases, errorRecords, Optional.empty(), next, formerNames);
    }

    public RowDecoding withErrorRecords(long count) {
        return new RowDecoding(columns, bases, count, obstacle, conversion, formerNames);
    }

    /// The result needs format 2, unless there are no renames.
    public RowDecoding remembering(Map<List<String>, String> renames) {
        if (renames.isEmpty()) return this;
        return new RowDecoding(
                columns,
                bases,
                errorRecords,
                obstacle,
                conversion,
                Optional.of(renames().plus(renames)));
    }

    public FormerNames renames() {
        return formerNames.orElse(FormerNames.NONE);
    }

    /// A restore may have lost the schema versions that a conversion leads to. The next records plan it again.
    public RowDecoding afterRestore(boolean isLatest) {
        return conversion
                        .flatMap(TableConversion::target)
                        .filter(target -> !target.bases().equals(bases))
                        .isPresent()
                ? refilling(isLatest)
                : this;
    }

    /// The schemas of the records from which the columns were made, also those of a conversion. A table without
    /// [Origins] has not recorded them.
    public List<SchemaId> schemaIds() {
        return Stream.concat(Stream.of(columns), target().map(TableConversion.Target::columns))
                .flatMap(each -> each.origins().stream())
                .flatMap(origins -> origins.formats().stream())
                .flatMap(format -> Origins.schemaIdIn(format).stream())
                .distinct()
                .toList();
    }

    /// The subjects whose later versions can have named columns, also those of a conversion.
    public List<String> subjects() {
        return Stream.concat(bases.stream(), target().flatMap(target -> target.bases().stream()))
                .map(LaterVersions.Basis::subject)
                .distinct()
                .sorted()
                .toList();
    }

    private Stream<TableConversion.Target> target() {
        return conversion.flatMap(TableConversion::target).stream();
    }

    /// Whether new records must wait for a conversion.
    public boolean holdsCommits() {
        return conversion.flatMap(TableConversion::target).isPresent();
    }

    /// Has all rows decoded again for the same columns. Commits go on meanwhile, unless they could delete rows.
    public RowDecoding refilling(boolean isLatest) {
        return with(Optional.of(TableConversion.to(Optional.of(new TableConversion.Target(columns, bases, true, false))
                .filter(_ -> isLatest))));
    }
}

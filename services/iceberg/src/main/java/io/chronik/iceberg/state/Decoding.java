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
public record Decoding(
        Columns columns,
        Set<LaterVersions.Basis> bases,
        long errorRecords,
        Optional<String> obstacle,
        Optional<Conversion> conversion,
        Optional<FormerNames> formerNames) {
    public static final Decoding NONE =
            new Decoding(Columns.NONE, Set.of(), 0, Optional.empty(), Optional.empty(), Optional.empty());

    public Decoding with(Columns next, Set<LaterVersions.Basis> nextBases) {
        return new Decoding(next, nextBases, errorRecords, Optional.empty(), conversion, formerNames);
    }

    public Decoding with(Columns next) {
        return with(next, bases);
    }

    public Decoding with(Optional<Conversion> next) {
        return new Decoding(columns, bases, errorRecords, Optional.empty(), next, formerNames);
    }

    public Decoding withErrorRecords(long count) {
        return new Decoding(columns, bases, count, obstacle, conversion, formerNames);
    }

    /// The result needs format 2, unless there are no renames.
    public Decoding remembering(Map<List<String>, String> renames) {
        if (renames.isEmpty()) return this;
        return new Decoding(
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
    public Decoding afterRestore(boolean isLatest) {
        return conversion
                        .flatMap(Conversion::target)
                        .filter(target -> !target.bases().equals(bases))
                        .isPresent()
                ? refilling(isLatest)
                : this;
    }

    /// The schemas of the records from which the columns were made, also those of a conversion. A table without
    /// [Origins] has not recorded them.
    public List<SchemaId> schemaIds() {
        return Stream.concat(Stream.of(columns), target().map(Conversion.Target::columns))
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

    private Stream<Conversion.Target> target() {
        return conversion.flatMap(Conversion::target).stream();
    }

    /// Whether new records must wait for a conversion.
    public boolean holdsCommits() {
        return conversion.flatMap(Conversion::target).isPresent();
    }

    /// Has all rows decoded again for the same columns. Commits go on meanwhile, unless they could delete rows.
    public Decoding refilling(boolean isLatest) {
        return with(Optional.of(Conversion.to(
                Optional.of(new Conversion.Target(columns, bases, true, false)).filter(_ -> isLatest))));
    }
}

package io.chronik.iceberg.files;

import io.chronik.admin.schema.LaterVersions;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Evolution;
import io.chronik.iceberg.columns.FollowedRenames;
import io.chronik.iceberg.columns.Renaming;
import io.chronik.iceberg.columns.StoredKeys;
import io.chronik.iceberg.columns.TypeChanges;
import io.chronik.iceberg.state.KeyMeanings;
import io.chronik.iceberg.state.RowDecoding;
import io.chronik.iceberg.state.SchemaMeanings;
import io.chronik.iceberg.state.TableConversion;
import io.chronik.protocol.Failure;
import io.chronik.schemas.FormChange;
import io.chronik.sql.table.columns.ValueSchema;
import io.chronik.sql.table.scan.TopicSchemas;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds the columns that some records and the latest schema versions need, and what the table's files need for them.
///
/// @param isSample whether the first records are enough
public record NeededColumns(Workspace workspace, Write write, RowDecoding known, boolean isSample) {
    private static final long SAMPLE_BYTES = 1 << 20;
    /// A wider type can be too narrow for an earlier value, but types only widen a few times.
    private static final int MAX_PASSES = 50;

    public RowDecoding run() {
        new SchemaMeanings(workspace.source().registry(), write.topic().name(), known).requireUnchanged();
        TopicSchemas former = workspace.schemas(write.topic().name(), Optional.of(known.bases()));
        TopicSchemas current = workspace.schemas(write.topic().name(), Optional.empty());
        SchemaChanges changes = new SchemaChanges(former, current);
        List<ValueFormat> formats = formats(former);
        RowDecoding start = withoutLostRenames(changes, formats);
        if (write.options().isPresent()) start = start.remembering(changes.renames(formats));
        Renaming renaming = new Renaming(changes.renames(formats));
        Columns renamed = new KeyMeanings(current).follow(renaming.apply(start.columns()));
        boolean decodesKeys = StoredKeys.of(known.columns()).areDecodedIn(StoredKeys.of(renamed));
        boolean movesValues = renaming.movesValues() || changes.movesValues(formats);
        FormChange.Extent extent = movesValues ? FormChange.Extent.VALUES : changes.extent(formats);
        boolean changesValues = extent == FormChange.Extent.VALUES;

        List<ValueSchema> declared = formats.stream()
                .filter(_ -> changesValues || renamed.origins().isPresent())
                .flatMap(format -> changes.of(format).stream())
                .map(SchemaChanges.Change::schema)
                .toList();
        Columns fitted = fit(renamed, current, declared, changesValues && declared.size() == formats.size());
        Columns columns = withRenames(new KeyMeanings(current).checkGroups(fitted), start, former, current);

        Map<String, LaterVersions.Basis> bySubject = new TreeMap<>();
        Stream.concat(known.bases().stream(), current.bases().stream())
                .forEach(basis -> bySubject.put(basis.subject(), basis));
        Set<LaterVersions.Basis> bases = new LinkedHashSet<>(bySubject.values());
        boolean refills = extent != FormChange.Extent.NONE || mayReadDifferently(formats, bases);
        if (changesValues || decodesKeys || !new TypeChanges(known.columns(), columns).keepFiles()) {
            var target = new TableConversion.Target(
                    columns, bases, refills || known.conversion().isPresent() || columns.needsRepair(), movesValues);
            return start.with(Optional.of(TableConversion.to(Optional.of(target))));
        }
        return refills ? start.with(columns, bases).refilling(write.needsKeys()) : start.with(columns, bases);
    }

    /// A name is lost if the versions by which the rows were read no longer lead to it, and a column still has it.
    ///
    /// @param start after the lost renames that could be undone
    private static Columns withRenames(Columns columns, RowDecoding start, TopicSchemas former, TopicSchemas current) {
        Columns next = columns;
        for (ValueFormat format : ValueFormat.recordedIn(columns)) {
            Optional<Set<String>> present = format.laterNamesIn(current);
            if (present.isEmpty()) continue;
            Set<String> before = format.laterNamesIn(former).orElse(Set.of());
            next = new FollowedRenames(next)
                    .with(
                            format.text(),
                            present.get(),
                            name -> !before.contains(name) && start.renames().isIn(start.columns(), name));
        }
        return next;
    }

    private RowDecoding withoutLostRenames(SchemaChanges changes, List<ValueFormat> formats) {
        return known.formerNames()
                .map(names ->
                        known.with(names.undo(known.columns(), (from, to) -> changes.lacksRename(formats, from, to))))
                .orElse(known);
    }

    /// The formats of the table's rows. If it has not recorded them, they can be any version of its subjects.
    private List<ValueFormat> formats(TopicSchemas former) {
        return known.columns()
                .origins()
                .map(origins -> origins.formats().stream().sorted().map(ValueFormat::new))
                .orElseGet(() -> known.bases().stream()
                        .flatMap(basis -> former.schemasOf(basis.subject()).entrySet().stream())
                        .map(schema -> ValueFormat.of(schema.getValue(), schema.getKey(), List.of())))
                .toList();
    }

    /// Records can arrive before their schema, as in a migration. Without recorded formats, they can also be any of
    /// a Protobuf schema's messages.
    private boolean mayReadDifferently(List<ValueFormat> formats, Set<LaterVersions.Basis> bases) {
        if (bases.equals(known.bases())) return false;
        return (known.errorRecords() > 0 && bases.size() > known.bases().size())
                || (known.columns().origins().isEmpty() && formats.stream().anyMatch(ValueFormat::isProtobuf));
    }

    private Columns fit(Columns first, TopicSchemas schemas, List<ValueSchema> declared, boolean isComplete) {
        Columns columns = first;
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            Evolution evolution = new Evolution(columns);
            declared.forEach(evolution::declare);
            LogBatches batches =
                    new LogBatches(workspace.source(), write, isSample ? SAMPLE_BYTES : Long.MAX_VALUE, () -> false);
            new RowDecoder(
                            batches,
                            new RowRules(columns, write.needsKeys(), false),
                            new DecodingFindings(schemas, evolution))
                    .survey();
            if (!isSample) batches.requireNoProblem();
            Columns needed = evolution.redeclared(isComplete && pass == 0);
            if (needed.stored().equals(columns.stored())) return needed;
            columns = needed;
        }
        throw new Failure("no columns were found that hold the records");
    }
}

package io.chronik.iceberg.files;

import io.chronik.schemas.DataType;
import io.chronik.schemas.FormChange;
import io.chronik.schemas.change.ColumnValues;
import io.chronik.schemas.change.ConvertingChange;
import io.chronik.sql.table.columns.ValueSchema;
import io.chronik.sql.table.scan.TopicSchemas;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// How stored rows read differently between two views of the registry. Thread-safe.
final class SchemaChanges {
    /// @param schema in the later view
    record Change(FormChange form, FormChange back, FormChange same, ValueSchema schema) {
        /// False if the row was read by other versions than the registry now shows, as after one was deleted. The
        /// change would then take some of its values for defaults.
        boolean appliesTo(String row) {
            String typed = same.apply(row);
            return typed.equals(row) || ColumnValues.areIn(ConvertingChange.parse(row), ConvertingChange.parse(typed));
        }

        /// Such as a symbol that a later enum replaces with its default.
        boolean losesValues(String former, String changed) {
            return form.extent() == FormChange.Extent.VALUES
                    && !back.apply(changed).equals(same.apply(former));
        }
    }

    private final TopicSchemas former;
    private final TopicSchemas current;
    private final Map<ValueFormat, Optional<Change>> changes = new ConcurrentHashMap<>();

    SchemaChanges(TopicSchemas former, TopicSchemas current) {
        this.former = former;
        this.current = current;
    }

    /// Empty if rows of this format stay as they are, which those of a deleted schema do too.
    Optional<Change> of(ValueFormat format) {
        if (!format.isBinary()) return Optional.empty();
        return changes.computeIfAbsent(
                format,
                _ -> format.readerIn(former)
                        .flatMap(was -> format.readerIn(current)
                                .map(is -> new Change(
                                        is.typed().changeSince(was.typed()),
                                        was.typed().changeSince(is.typed()),
                                        was.typed().changeSince(was.typed()),
                                        is.schema()))));
    }

    Map<List<String>, String> renames(List<ValueFormat> formats) {
        Map<List<String>, String> all = new HashMap<>();
        formats.forEach(format ->
                of(format).ifPresent(change -> all.putAll(change.form().renames())));
        return all;
    }

    /// Whether only some of a column's rows follow a rename, so that the others must move.
    boolean movesValues(List<ValueFormat> formats) {
        Map<List<String>, String> renames = renames(formats);
        return renames.keySet().stream()
                .anyMatch(path -> formats.stream()
                        .anyMatch(format -> !format.isBinary()
                                || of(format)
                                        .filter(change -> !follows(change, path, renames))
                                        .isPresent()));
    }

    /// Whether the rows' schemas have a field at `from`, although the table has renamed it to `to`. A later version
    /// that has `to` without the rename is taken to mean the same field.
    boolean lacksRename(List<ValueFormat> formats, List<String> from, List<String> to) {
        return formats.stream().allMatch(ValueFormat::isBinary)
                && declare(formats, former, from)
                && !declare(formats, former, to)
                && (!declare(formats, current, to) || !declare(formats, current, from));
    }

    private static boolean declare(List<ValueFormat> formats, TopicSchemas view, List<String> path) {
        return formats.stream()
                .flatMap(format -> format.readerIn(view).stream())
                .anyMatch(reader -> has(reader.schema().type(), path));
    }

    /// What changes besides the [#renames].
    FormChange.Extent extent(List<ValueFormat> formats) {
        return formats.stream()
                .flatMap(format -> of(format).stream())
                .map(change -> change.form().extent())
                .max(Comparator.naturalOrder())
                .orElse(FormChange.Extent.NONE);
    }

    private static boolean follows(Change change, List<String> path, Map<List<String>, String> renames) {
        String own = change.form().renames().get(path);
        if (own != null) return own.equals(renames.get(path));
        List<String> unchanged = new ArrayList<>(path);
        for (int i = 0; i < path.size() - 1; i++)
            unchanged.set(i, renames.getOrDefault(path.subList(0, i + 1), path.get(i)));
        return !has(change.schema().type(), unchanged);
    }

    private static boolean has(DataType type, List<String> path) {
        if (path.isEmpty()) return true;
        List<String> rest = path.subList(1, path.size());
        return switch (type) {
            case DataType.Struct struct ->
                struct.members().stream()
                        .anyMatch(member -> member.name().equals(path.getFirst()) && has(member.type(), rest));
            case DataType.ListOf list -> has(list.element(), rest);
            case DataType.MapOf map -> has(map.value(), rest);
            case DataType.Union union -> union.branches().stream().anyMatch(branch -> has(branch, path));
            case DataType.Scalar _, DataType.Decimal _ -> false;
        };
    }
}

package io.chronik.iceberg.columns;

import io.chronik.schemas.DataType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The typed columns of a table. Fields are only appended, so a field keeps its position through all changes.
///
/// @param wanted with `frozen` and `isStale`, what an earlier release has left undone; see [#needsRepair]
/// @param origins empty for a table that keeps the raw value of every row
public record Columns(
        List<Field> stored,
        List<Field> wanted,
        Set<Integer> frozen,
        int lastId,
        boolean isStale,
        Optional<Origins> origins) {
    /// The columns before the typed ones, with the ids that a catalog gives them in a new table.
    public static final List<Field> FIXED = List.of(
            new Field(1, Optional.of("_kafka_partition"), "_kafka_partition", "INTEGER", List.of()),
            fixed(2, "_offset", DataType.Scalar.LONG),
            fixed(3, "_timestamp", DataType.Scalar.TIMESTAMP),
            fixed(4, "_key", DataType.Scalar.STRING),
            fixed(5, "_value", DataType.Scalar.STRING),
            fixed(6, "_raw", DataType.Scalar.BASE64_BYTES),
            fixed(7, "_error", DataType.Scalar.STRING),
            fixed(8, "_raw_key", DataType.Scalar.BASE64_BYTES),
            new Field(
                    9,
                    Optional.of("_headers"),
                    "_headers",
                    Field.MAP,
                    List.of(fixed(11, "value", DataType.Scalar.STRING))));

    /// These columns follow in a table with [Origins], and say what a row without a raw value cannot otherwise tell.
    private static final List<Field> FIXED_WITHOUT_RAW = List.of(
            fixed(12, "_tombstone", DataType.Scalar.BOOLEAN),
            fixed(13, "_format", DataType.Scalar.STRING),
            fixed(14, "_nulls", DataType.Scalar.STRING));

    public static final int PARTITION_ID = 1;
    public static final int OFFSET_ID = 2;
    public static final int TIMESTAMP_ID = 3;
    public static final int VALUE_ID = 5;
    public static final int ERROR_ID = 7;
    public static final Columns NONE = new Columns(List.of(), List.of(), Set.of(), 11, false, Optional.empty());
    public static final Columns NONE_WITHOUT_RAW =
            new Columns(List.of(), List.of(), Set.of(), 14, false, Optional.of(Origins.NONE));

    private static Field fixed(int id, String name, DataType type) {
        return Field.of(Optional.of(name), type).labelled(name).withId(id);
    }

    public static boolean isFixed(Field field) {
        return FIXED.contains(field) || FIXED_WITHOUT_RAW.contains(field);
    }

    public List<Field> fixed() {
        return origins.isEmpty()
                ? FIXED
                : Stream.concat(FIXED.stream(), FIXED_WITHOUT_RAW.stream()).toList();
    }

    /// The fixed columns, then the stored ones.
    public List<Field> all() {
        return Stream.concat(fixed().stream(), stored.stream()).toList();
    }

    /// Whether an earlier release has left values out of the columns, because the table was too large to rewrite.
    public boolean needsRepair() {
        return isStale
                || !frozen.isEmpty()
                || !stored.stream()
                        .map(Field::sqlType)
                        .toList()
                        .equals(wanted.stream().map(Field::sqlType).toList());
    }

    public Columns repaired() {
        return new Columns(stored, stored, Set.of(), lastId, false, origins);
    }

    public Columns withLastId(int id) {
        return new Columns(stored, wanted, frozen, id, isStale, origins);
    }

    Columns with(Optional<Origins> others) {
        return new Columns(stored, wanted, frozen, lastId, isStale, others);
    }

    Columns with(List<Field> fields, Origins others) {
        return having(fields, new FieldIds(lastId)).with(Optional.of(others));
    }

    /// Gives the new ones among `fields` their names and ids. The others keep their ids, also with another type.
    Columns evolved(List<Field> fields) {
        FieldIds ids = new FieldIds(lastId);
        return having(ids.adopt(stored, Naming.named(fields, fixed())), ids);
    }

    /// The columns with a new id for each field whose type has changed in a way that Iceberg cannot express.
    public Columns withNewIdsSince(Columns former) {
        FieldIds ids = new FieldIds(lastId);
        return having(ids.renew(former.stored, stored), ids);
    }

    /// The same columns with the names in the records that they have in `later`.
    public Columns withMembersOf(Columns later) {
        return having(withMembers(stored, later.stored), new FieldIds(lastId));
    }

    private static List<Field> withMembers(List<Field> fields, List<Field> later) {
        return IntStream.range(0, fields.size())
                .mapToObj(i -> {
                    Field old = fields.get(i);
                    Field next = later.get(i);
                    return new Field(
                            old.id(),
                            next.member(),
                            old.label(),
                            old.type(),
                            TypeChanges.haveSameShape(old, next)
                                    ? withMembers(old.children(), next.children())
                                    : old.children());
                })
                .toList();
    }

    private Columns having(List<Field> fields, FieldIds ids) {
        return new Columns(fields, fields, Set.of(), ids.last(), needsRepair(), origins);
    }
}

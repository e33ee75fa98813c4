package io.chronik.iceberg.columns;

import io.chronik.schemas.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The typed columns of a table. Fields are only appended, so both lists have them in the same order.
///
/// @param stored as the files have them
/// @param wanted with the types that would hold the records. Iceberg cannot widen a type without new files.
/// @param frozen the indexes of the columns that stay as they are, because a wider type would lose other values
/// @param isStale whether rows would read differently now, also in the stored types
public record Columns(List<Field> stored, List<Field> wanted, Set<Integer> frozen, int lastId, boolean isStale) {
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

    public static final int TIMESTAMP_ID = 3;
    public static final int VALUE_ID = 5;
    public static final int ERROR_ID = 7;
    public static final Columns NONE = new Columns(List.of(), List.of(), Set.of(), 11, false);

    private static Field fixed(int id, String name, DataType type) {
        return Field.of(Optional.of(name), type).labelled(name).withId(id);
    }

    /// The fixed columns, then the stored ones.
    public List<Field> all() {
        return Stream.concat(FIXED.stream(), stored.stream()).toList();
    }

    public boolean needsRewrite() {
        return isStale || !rewritten().equals(this);
    }

    /// Takes as much of `fields` as the existing files allow.
    Columns wanting(List<Field> fields) {
        List<Field> next = Naming.named(fields, all());
        Adoption adoption = new Adoption(lastId, false);
        List<Field> adopted = adoption.adopt(stored, next);
        return new Columns(adopted, List.copyOf(next), frozen, adoption.lastId, isStale || adoption.hidesValues);
    }

    /// The columns after all files have been written again.
    public Columns rewritten() {
        Adoption adoption = new Adoption(lastId, true);
        List<Field> adopted = adoption.adopt(stored, wanted);
        return new Columns(adopted, wanted, frozen, adoption.lastId, false);
    }

    public Columns stale() {
        return new Columns(stored, wanted, frozen, lastId, true);
    }

    /// Gives up widening the columns with these indexes.
    public Columns freezing(Set<Integer> indexes) {
        List<Field> next = new ArrayList<>(wanted);
        indexes.forEach(index -> next.set(index, stored.get(index)));
        Set<Integer> all = new TreeSet<>(frozen);
        all.addAll(indexes);
        return new Columns(stored, next, all, lastId, isStale);
    }

    /// A field keeps its id for as long as its values in the existing files can be read in its type.
    private static final class Adoption {
        private final boolean rewrites;
        private int lastId;
        private boolean hidesValues;

        Adoption(int lastId, boolean rewrites) {
            this.lastId = lastId;
            this.rewrites = rewrites;
        }

        List<Field> adopt(List<Field> old, List<Field> next) {
            List<Field> adopted = new ArrayList<>();
            for (int i = 0; i < next.size(); i++)
                adopted.add(i < old.size() ? adopt(old.get(i), next.get(i)) : fresh(next.get(i)));
            return adopted;
        }

        private Field adopt(Field old, Field next) {
            boolean isStoredAlike = old.sqlType().equals(next.sqlType());
            if (old.isBlank() && !isStoredAlike) {
                hidesValues |= old.isNested();
                return fresh(next);
            }
            if (old.type().equals(next.type())) return old.with(adopt(old.children(), next.children()));
            boolean isPromotion = old.dataType() instanceof DataType.Decimal narrow
                    && next.dataType() instanceof DataType.Decimal wide
                    && narrow.scale() == wide.scale();
            if (isStoredAlike || isPromotion) return next.withId(old.id());
            return rewrites ? fresh(next) : old;
        }

        private Field fresh(Field field) {
            int id = ++lastId;
            if (field.type().equals(Field.MAP)) lastId++;
            return field.withId(id).with(adopt(List.of(), field.children()));
        }
    }
}

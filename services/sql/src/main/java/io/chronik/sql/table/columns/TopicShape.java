package io.chronik.sql.table.columns;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.ListOf;
import io.chronik.schemas.DataType.MapOf;
import io.chronik.schemas.DataType.Member;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.schemas.DataType.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What is known about the values of a topic, from its records and their schemas. Thread-safe.
public final class TopicShape {
    private final ObservedValues observed = new ObservedValues(new ObservedValues.Budget(), 0);
    private DataType declared = Scalar.UNKNOWN;

    /// Adds a valid JSON value.
    ///
    /// @param requiredField becomes a column even if there are too many; empty for none
    public synchronized void observe(byte[] in, int start, int end, String requiredField) {
        observed.add(in, start, end, 1, requiredField);
    }

    /// Makes number and date types wide enough for a valid JSON value, and types fields that were always null.
    public synchronized void widen(byte[] in, int start, int end) {
        observed.add(in, start, end, 0, "");
    }

    /// Adds the type of a schema.
    public synchronized void declare(DataType type) {
        DataType simple = TypeMerge.simplify(type);
        // One record with a primitive schema must not take the columns of all others away.
        if (declared instanceof Struct && !(simple instanceof Struct)) return;
        boolean isFirstStruct = simple instanceof Struct && !(declared instanceof Struct);
        declared = isFirstStruct ? simple : TypeMerge.both(declared, simple);
    }

    /// The fixed columns, then the typed ones.
    public synchronized List<ScanColumn> columns() {
        List<ScanColumn> columns = new ArrayList<>(ScanColumn.FIXED);
        DataType type = type();
        if (type instanceof Struct(List<Member> members)) {
            List<String> names = SqlTypes.names(members, ScanColumn.RESERVED_NAMES);
            for (Member member : members.subList(0, Math.min(members.size(), 2 * ObservedValues.MAX_COLUMNS)))
                columns.add(new ScanColumn(
                        names.get(columns.size() - ScanColumn.FIXED.size()), ScanColumn.Origin.FIELD, member));
        } else if (type != Scalar.UNKNOWN) {
            columns.add(ScanColumn.of("value", ScanColumn.Origin.WHOLE_VALUE, type));
        }
        return columns;
    }

    /// How many columns and fields of structs have this name, in any case, and a known type.
    public synchronized int typedPlaces(String name) {
        return typedPlaces(type(), name);
    }

    private static int typedPlaces(DataType type, String name) {
        return switch (type) {
            case ListOf list -> typedPlaces(list.element(), name);
            case MapOf map -> typedPlaces(map.value(), name);
            case Struct struct ->
                struct.members().stream()
                        .mapToInt(member -> typedPlaces(member.type(), name)
                                + (member.name().equalsIgnoreCase(name) && member.type() != Scalar.UNKNOWN ? 1 : 0))
                        .sum();
            default -> 0;
        };
    }

    /// Tells the user if some fields are not columns.
    public synchronized Optional<String> note() {
        if (!observed.hasTooManyFields()) return Optional.empty();
        return Optional.of("Some fields are not columns, because there are more than " + ObservedValues.MAX_COLUMNS
                + " or their names are too long. Name such a field in the query, or read it from _value.");
    }

    private DataType type() {
        DataType inferred = observed.type();
        boolean isOverruled = inferred instanceof Struct && declared instanceof Scalar;
        return isOverruled ? inferred : TypeMerge.withSchema(inferred, declared);
    }
}

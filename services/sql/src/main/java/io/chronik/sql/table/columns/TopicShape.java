package io.chronik.sql.table.columns;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Member;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.sql.table.json.JsonScanner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// What is known about some values of a topic, and the columns that hold them all. Not thread-safe.
public final class TopicShape {
    public static final int MAX_COLUMNS = 1_000;

    /// @param all the fixed columns, then the typed ones
    /// @param lacksFields whether some fields are not columns
    public record Columns(List<ScanColumn> all, boolean lacksFields) {
        public boolean has(ScanColumn.Origin origin) {
            return all.stream().anyMatch(column -> column.origin() == origin);
        }
    }

    private final ObservedValues.Context context = new ObservedValues.Context();

    /// A value is understood by its own schema, which may say that a string is bytes, or that an object is a map.
    private final Map<ValueSchema, ObservedValues> bySchema = new HashMap<>();

    private final IdentityHashMap<ValueSchema, ObservedValues> byIdentity = new IdentityHashMap<>();

    /// @param isRequired whether a field becomes a column even if there are too many
    public TopicShape(Predicate<String> isRequired) {
        context.isRequired = isRequired;
    }

    /// The shape for columns that keep their types for good. A few values of another kind, such as `""` among times, do
    /// not decide a type, and then do not fit it.
    public static TopicShape ignoringStrays(Predicate<String> isRequired) {
        TopicShape shape = new TopicShape(isRequired);
        shape.context.ignoresStrays = true;
        return shape;
    }

    /// Adds a valid JSON value of the sample, whose order the columns have.
    public void addInOrder(ValueSchema schema, byte[] in, int start, int end) {
        // Records with too many fields leave room for the fields of ordinary records.
        int[] count = {0};
        if (in[start] == '{' && end - start > 4 * MAX_COLUMNS)
            JsonScanner.forEachMember(in, start, end, (_, _, _) -> count[0]++);
        context.isLate = count[0] > MAX_COLUMNS;
        of(schema).add(in, start, end);
    }

    /// Adds a valid JSON value. Its new fields follow those of the sample, sorted by name.
    public void add(ValueSchema schema, byte[] in, int start, int end) {
        context.isLate = true;
        of(schema).add(in, start, end);
    }

    public void declare(ValueSchema schema) {
        var _ = of(schema);
    }

    /// Leaves `other` unchanged.
    public void addAll(TopicShape other) {
        other.bySchema.forEach((schema, values) -> of(schema).addAll(values));
    }

    private ObservedValues of(ValueSchema schema) {
        ObservedValues known = byIdentity.get(schema);
        if (known != null) return known;
        // Envelopes can have another schema each. Their values still find their types.
        boolean hasRoom = bySchema.size() < MAX_COLUMNS || schema.id().isPresent() || bySchema.containsKey(schema);
        ValueSchema key = hasRoom ? schema : ValueSchema.NONE;
        ObservedValues values = bySchema.computeIfAbsent(key, _ -> {
            ObservedValues added = new ObservedValues(context, 0, "");
            added.declare(key.type());
            return added;
        });
        if (byIdentity.size() > MAX_COLUMNS) byIdentity.clear();
        byIdentity.put(schema, values);
        return values;
    }

    public Set<ValueSchema> schemas() {
        return Collections.unmodifiableSet(bySchema.keySet());
    }

    /// A measure of its memory.
    public int places() {
        return context.places;
    }

    /// Whether fields at the top were left out that another query may require.
    public boolean hasDroppedFields() {
        return bySchema.values().stream().anyMatch(ObservedValues::lacksFields);
    }

    public Columns columns() {
        return columns(0, List.of());
    }

    /// @param spareScale the scale of a decimal whose schema gives none, if its values allow it
    /// @param known the fields that have a type already, if strays are ignored
    public Columns columns(int spareScale, List<Member> known) {
        ObservedValues.Context joined = new ObservedValues.Context();
        joined.spareScale = spareScale;
        joined.ignoresStrays = context.ignoresStrays;
        joined.isRequired = context.isRequired;
        ObservedValues all = new ObservedValues(joined, 0, "");
        bySchema.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(ValueSchema.ORDER))
                .forEach(entry -> all.addAll(entry.getValue()));
        all.expect(new DataType.Struct(known));
        List<ScanColumn> columns = new ArrayList<>(ScanColumn.FIXED);
        if (!all.isObject()) {
            DataType type = all.type();
            if (type != Scalar.UNKNOWN) columns.add(ScanColumn.of("value", ScanColumn.Origin.WHOLE_VALUE, type));
            return new Columns(columns, false);
        }
        List<Member> fields = all.fields();
        List<String> names = SqlTypes.names(fields, ScanColumn.RESERVED_NAMES);
        for (int i = 0; i < fields.size(); i++) {
            String name = fields.get(i).name();
            if (i < (all.isDeclared(name) ? 2 * MAX_COLUMNS : MAX_COLUMNS) || context.isRequired.test(name))
                columns.add(new ScanColumn(names.get(i), ScanColumn.Origin.FIELD, fields.get(i)));
        }
        return new Columns(columns, all.lacksFields() || columns.size() - ScanColumn.FIXED.size() < fields.size());
    }
}

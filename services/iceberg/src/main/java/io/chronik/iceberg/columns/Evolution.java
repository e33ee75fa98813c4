package io.chronik.iceberg.columns;

import io.chronik.schemas.DataType;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.columns.TopicShape;
import io.chronik.sql.table.columns.ValueSchema;
import io.chronik.sql.table.json.JsonScanner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Collects the records that do not fit a table, and finds the columns that they need. A new field gets the type that
/// SQL would give it. Thread-safe.
public final class Evolution {
    /// DuckDB and the readers need memory for each field.
    private static final int MAX_FIELDS = 2_000;

    /// Records with more fields than a table can have leave the other columns to ordinary records.
    private static final int FIELDS_OF_WIDE_RECORD = 100;

    private final Columns columns;
    private final List<Field> widened;
    private final Map<Optional<String>, Integer> indexes = new HashMap<>();
    private final TopicShape shape = new TopicShape(_ -> false);
    private final Widening widening = new Widening();
    private boolean takesWideRecord;
    private long room;

    public Evolution(Columns columns) {
        this.columns = columns;
        widened = new ArrayList<>(columns.wanted());
        widened.forEach(field -> indexes.put(field.member(), indexes.size()));
        takesWideRecord = widened.size() < FIELDS_OF_WIDE_RECORD;
    }

    /// Adds a valid JSON value.
    public synchronized void add(ValueSchema schema, byte[] in, int start, int end) {
        widen(Optional.empty(), schema, in, start, end);
        List<Integer> memberEnds = new ArrayList<>();
        if (in[start] == '{')
            JsonScanner.forEachMember(in, start, end, (name, from, to) -> {
                memberEnds.add(to);
                widen(Optional.of(name), schema, in, from, to);
            });
        if (memberEnds.size() <= TopicShape.MAX_COLUMNS || schema.id().isPresent()) {
            shape.addInOrder(schema, in, start, end);
        } else if (takesWideRecord) {
            takesWideRecord = false;
            byte[] first = Arrays.copyOfRange(in, start, memberEnds.get(FIELDS_OF_WIDE_RECORD - 1) + 1);
            first[first.length - 1] = '}';
            shape.addInOrder(schema, first, 0, first.length);
        }
    }

    private void widen(Optional<String> member, ValueSchema schema, byte[] in, int start, int end) {
        Integer index = indexes.get(member);
        if (index == null || columns.frozen().contains(index)) return;
        widened.set(
                index,
                widening.widen(widened.get(index), index.toString(), schema.equals(ValueSchema.NONE), in, start, end));
    }

    /// Equal to the first columns if the records change nothing.
    public synchronized Columns result() {
        List<Field> extended = extended();
        Columns next = columns.wanting(extended);
        return redeclared(extended, false).equals(extended) ? next : next.stale();
    }

    /// The same, when the records were all the rows of the table.
    public synchronized Columns resultOfAll() {
        return columns.wanting(redeclared(extended(), true));
    }

    private List<Field> extended() {
        room = MAX_FIELDS - widened.stream().flatMap(Field::all).count();
        return extend(widened, fieldsOf(shape));
    }

    private List<Field> redeclared(List<Field> fields, boolean isComplete) {
        TopicShape schemas = new TopicShape(_ -> false);
        shape.schemas().forEach(schemas::declare);
        List<Field> declared = fieldsOf(schemas);
        return IntStream.range(0, fields.size())
                .mapToObj(i -> columns.frozen().contains(i)
                        ? fields.get(i)
                        : Redeclaration.apply(fields.get(i), declared, isComplete))
                .toList();
    }

    private List<Field> fieldsOf(TopicShape observed) {
        // A stray scalar among objects gets no column. Of names that clash, the one that SQL keeps comes first.
        return observed.columns().all().stream()
                .filter(column -> column.origin() == ScanColumn.Origin.FIELD
                        || (column.isTyped() && (widened.isEmpty() || indexes.containsKey(Optional.empty()))))
                .sorted(Comparator.comparing(
                        column -> !column.name().equals(column.member().name())))
                .map(column -> Field.of(
                        Optional.of(column.member().name()).filter(_ -> column.origin() == ScanColumn.Origin.FIELD),
                        column.type()))
                .toList();
    }

    private List<Field> extend(List<Field> known, List<Field> observed) {
        List<Optional<String>> members = known.stream().map(Field::member).toList();
        List<Field> all = new ArrayList<>(known);
        for (Field field : observed) {
            int index = members.indexOf(field.member());
            if (index >= 0) {
                all.set(index, extend(known.get(index), field));
            } else if (room > 0 && all.size() < TopicShape.MAX_COLUMNS) {
                room--;
                all.add(admit(field));
            }
        }
        return all;
    }

    private Field extend(Field known, Field observed) {
        if (known.isUnknown())
            return observed.isUnknown() ? known : admit(observed).labelled(known.label());
        if (!known.type().equals(observed.type())) return known;
        List<Field> children = extend(known.children(), observed.children());
        return Field.areUsable(children.stream().map(Field::name).toList()) ? known.with(children) : known;
    }

    /// A field whose parts find no room is JSON.
    private Field admit(Field field) {
        long parts = field.all().count() - 1;
        if (parts > Math.max(0, room)) return field.as(DataType.Scalar.ANY);
        room -= parts;
        return field;
    }
}

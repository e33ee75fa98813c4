package io.chronik.iceberg.columns;

import io.chronik.schemas.DataType;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.columns.TopicShape;
import io.chronik.sql.table.columns.ValueSchema;
import io.chronik.sql.table.json.JsonScanner;
import io.chronik.sql.table.scan.KeyForm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// Collects the records that do not fit a table, and finds the columns that they need. A new field gets the type that
/// SQL would give it without a few stray values. Thread-safe.
public final class Evolution {
    /// DuckDB and the readers need memory for each field.
    private static final int MAX_COLUMNS = 2_000;
    /// Beyond this many fields within columns, a new struct or list is JSON text.
    private static final int MAX_NESTED_FIELDS = 2_000;
    /// A struct that cannot take a new field must be converted to JSON text, so structs have more room to grow.
    private static final int SPARE_NESTED_FIELDS = 500;

    /// Records with more fields than a table can have leave the other columns to ordinary records.
    private static final int FIELDS_OF_WIDE_RECORD = 100;

    private static final int MAX_NAME_CHARS = 255;

    private final Columns columns;
    private final List<Field> widened;
    private final Map<Optional<String>, Integer> indexes = new HashMap<>();
    private final TopicShape shape = TopicShape.ignoringStrays(this::needsColumn);
    private final Widening widening;
    private final Set<String> newColumns = new HashSet<>();
    private final Set<String> formats = new HashSet<>();
    private final Map<String, String> digests = new HashMap<>();
    /// How often each notation has occurred, by [Origins#keyOf].
    private final Map<String, Map<String, Long>> notations = new HashMap<>();
    private boolean hasOtherSchema;
    private boolean takesWideRecord;
    private long room;

    public Evolution(Columns columns) {
        this.columns = columns;
        widening = new Widening(columns.origins().orElse(Origins.NONE)::isSettled);
        widened = new ArrayList<>(columns.stored());
        widened.forEach(field -> indexes.put(field.member(), indexes.size()));
        takesWideRecord = widened.size() < FIELDS_OF_WIDE_RECORD;
    }

    private boolean needsColumn(String name) {
        return newColumns.contains(name) || indexes.containsKey(Optional.of(name));
    }

    /// @param digest of its schema, if it has one
    public synchronized void addFormat(String format, Optional<String> digest) {
        formats.add(format);
        Optional<String> recorded =
                Origins.schemaIdIn(format).flatMap(id -> columns.origins().flatMap(known -> known.digestOf(id)));
        hasOtherSchema |= recorded.isPresent() && !recorded.equals(digest);
        if (columns.origins().filter(known -> !known.formats().contains(format)).isPresent())
            Origins.schemaIdIn(format).ifPresent(id -> digest.ifPresent(text -> digests.put(Origins.keyOf(id), text)));
    }

    /// @param subject the one by whose later versions records of the format are resolved
    public synchronized void addSubject(String format, Optional<String> subject) {
        digests.put(Origins.keyOf(format, subject.orElse("")), "");
    }

    /// Call it for a table of latest rows.
    ///
    /// @param digest of the schema by which such keys are decoded
    public synchronized void addKeyForm(KeyForm form, Optional<String> digest) {
        StoredKeys stored = StoredKeys.of(columns);
        hasOtherSchema |= digest.filter(now -> stored.differ(form, now)).isPresent();
        boolean hasRoom =
                digest.isPresent() || form.id().isEmpty() || !(stored.isFull() || new StoredKeys(digests).isFull());
        Map.Entry<String, String> entry = StoredKeys.entry(form, digest);
        if (!hasRoom && !stored.notations().containsKey(entry.getKey()) && !digests.containsKey(entry.getKey()))
            entry = StoredKeys.groupEntry(form);
        digests.put(entry.getKey(), entry.getValue());
    }

    /// Whether an id has meant another schema than in the table's rows.
    public synchronized boolean hasOtherSchema() {
        return hasOtherSchema;
    }

    /// Call it for a field that has none yet. It gets the most frequent one.
    public synchronized void addNotation(Field field, String notation) {
        notations.computeIfAbsent(Origins.keyOf(field), _ -> new TreeMap<>()).merge(notation, 1L, Long::sum);
    }

    /// Adds a schema of rows that the table already has.
    public synchronized void declare(ValueSchema schema) {
        shape.declare(schema);
    }

    /// Adds a valid JSON value.
    ///
    /// @param isStored whether a column has held its part of the value before
    public synchronized void add(ValueSchema schema, Predicate<Field> isStored, byte[] in, int start, int end) {
        Function<Field, Widening.Demand> demand = field -> isStored.test(field)
                ? Widening.Demand.STORED
                : schema.equals(ValueSchema.NONE) ? Widening.Demand.INFERRED : Widening.Demand.DECLARED;
        if (in[start] != '{' || schema.type() instanceof DataType.MapOf)
            widen(Optional.empty(), demand, in, start, end);
        List<String> names = new ArrayList<>();
        List<Integer> memberEnds = new ArrayList<>();
        if (in[start] == '{')
            JsonScanner.forEachMember(in, start, end, (name, from, to) -> {
                memberEnds.add(to);
                names.add(name);
                widen(Optional.of(name), demand, in, from, to);
            });
        if (memberEnds.size() <= TopicShape.MAX_COLUMNS || schema.id().isPresent()) {
            names.stream()
                    .filter(name -> !needsColumn(name) && name.length() <= MAX_NAME_CHARS)
                    .limit(Math.max(0, MAX_COLUMNS - newColumns.size()))
                    .toList()
                    .forEach(newColumns::add);
            shape.addInOrder(schema, in, start, end);
        } else if (takesWideRecord) {
            takesWideRecord = false;
            byte[] first = Arrays.copyOfRange(in, start, memberEnds.get(FIELDS_OF_WIDE_RECORD - 1) + 1);
            first[first.length - 1] = '}';
            shape.addInOrder(schema, first, 0, first.length);
        }
    }

    private void widen(
            Optional<String> member, Function<Field, Widening.Demand> demand, byte[] in, int start, int end) {
        Integer index = indexes.get(member);
        if (index == null) return;
        Field field = widened.get(index);
        widened.set(index, widening.widen(field, index.toString(), demand.apply(field), in, start, end));
    }

    /// The columns with more fields and wider types. Equal to the first ones if the records change nothing.
    public synchronized Columns widened() {
        return result(extended());
    }

    /// Like [#widened], but a column also follows its schemas to another kind of type.
    ///
    /// @param isComplete whether the schemas of all rows were added
    public synchronized Columns redeclared(boolean isComplete) {
        TopicShape schemas = new TopicShape(_ -> false);
        shape.schemas().forEach(schemas::declare);
        List<Field> declared = fieldsOf(schemas);
        return result(extended().stream()
                .map(field -> Redeclaration.apply(field, declared, isComplete))
                .toList());
    }

    private Columns result(List<Field> fields) {
        Map<String, String> usual = new HashMap<>(digests);
        notations.forEach((key, counts) -> usual.put(
                key,
                Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey()));
        return columns.evolved(fields).with(columns.origins().map(origins -> origins.plus(formats, usual)));
    }

    private List<Field> extended() {
        room = MAX_NESTED_FIELDS
                + widened.size()
                - widened.stream().flatMap(Field::all).count();
        List<Field> all = extend(widened, fieldsOf(shape));
        return all.subList(0, Math.min(all.size(), MAX_COLUMNS));
    }

    private List<Field> fieldsOf(TopicShape observed) {
        List<DataType.Member> known = widened.stream()
                .filter(field -> field.member().isPresent() && field.isNested())
                .map(field -> new DataType.Member(field.name(), field.dataType()))
                .toList();
        // A stray scalar among objects gets no column. Of names that clash, the one that SQL keeps comes first.
        return observed.columns(Widening.SPARE_SCALE, known).all().stream()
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
            if (index >= 0) all.set(index, extend(known.get(index), field));
            else all.add(admit(field));
        }
        return all;
    }

    private Field extend(Field known, Field observed) {
        if (known.isUnknown())
            return observed.isUnknown() ? known : admit(observed).labelled(known.label());
        if (!known.type().equals(observed.type())) return known;
        List<Field> children = extend(known.children(), observed.children());
        int added = children.size() - known.children().size();
        if (added == 0) return known.with(children);
        if (added > room + SPARE_NESTED_FIELDS
                || !Field.areUsable(children.stream().map(Field::name).toList())) return known.as(DataType.Scalar.ANY);
        room -= added;
        return known.with(children);
    }

    /// A field whose parts find no room is JSON.
    private Field admit(Field field) {
        long parts = field.all().count() - 1;
        if (parts > Math.max(0, room)) return field.as(DataType.Scalar.ANY);
        room -= parts;
        return field;
    }
}

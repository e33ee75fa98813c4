package io.chronik.search.mapping;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.lucene.index.IndexableField;
import org.jspecify.annotations.Nullable;

/// Turns the records of one topic into Lucene's fields, and extends the topic's [Mapping] as it goes. Only [#mapping]
/// and [#unmatched] are thread-safe.
public final class RecordMapper {
    public static final int MAX_FIELDS = 1_000;

    private static final String KEYWORD_SUFFIX = NamedFields.KEYWORD_SUFFIX;

    private final NamedFields named;
    private final List<String> selected;
    private final Mapping initial;

    private final List<String> embedded;
    private final List<String> vectorPaths;
    private final int maxChars;
    private final Map<String, MappedField> fields = new HashMap<>();
    private boolean hasChanged;
    private volatile Mapping mapping;
    private volatile List<String> unmatched;

    /// @param known the fields of the documents that the index has already
    /// @param unmatched the earlier result of [#unmatched]
    public RecordMapper(NamedFields named, Mapping known, List<String> unmatched) {
        this.named = named;
        this.unmatched = unmatched;
        selected = named.selected();
        initial = known;
        mapping = known;

        embedded = named.embedded();
        vectorPaths = named.vectorPaths();
        maxChars = Analyzers.maxChars(named.spec().analyzer());
        known.fields().keySet().forEach(this::field);
        field(Mapping.PARTITION).own().use(FieldKind.LONG);
        field(Mapping.OFFSET).own().use(FieldKind.LONG);
        field(Mapping.TIMESTAMP).own().use(FieldKind.DATE);
        named.vectors(0).ifPresent(vectors -> field(vectors.path()).own().use(FieldKind.VECTOR));
        publish();
    }

    /// Includes the fields of every record that has been mapped.
    public Mapping mapping() {
        return mapping;
    }

    /// The paths in the settings that no record has had.
    public List<String> unmatched() {
        return unmatched;
    }

    /// @param timestampMs negative if the record has none
    public MappedRecord map(RecordAddress address, long timestampMs, RecordText record) {
        RecordValues values = RecordValues.of(record, vectorPaths);
        List<IndexableField> document = place(address, timestampMs);
        if (!unmatched.isEmpty())
            unmatched = unmatched.stream().filter(path -> !has(values, path)).toList();
        boolean isEnvelope = TypeCursor.isEnvelope(record.type());
        int skipped = values.skipped() + addValues(values.values(), isEnvelope, document);
        String key = record.key();
        boolean dropsKey = key != null && key.length() > maxChars;
        if (dropsKey) skipped++;
        else if (key != null) field(Mapping.KEY).own().addWords(key, document);
        if (dropsKey || values.skipped() > 0) document.add(Gap.DROPPED_VALUES.field(""));
        if (record.isUndecodable()) document.add(Gap.UNDECODABLE.field(""));
        publish();
        return new MappedRecord(
                document, skipped, embedded.isEmpty() ? values.vector() : null, embeddedText(values, key, isEnvelope));
    }

    private boolean has(RecordValues values, String configured) {
        if (values.vector() != null && vectorPaths.contains(configured)) return true;
        List<String> paths = named.withPresent(List.of(configured));
        return values.values().stream().anyMatch(value -> isSelected(paths, value.path()));
    }

    /// A new list with only the fields that say where and when a record was written.
    public List<IndexableField> place(RecordAddress address, long timestampMs) {
        List<IndexableField> document = new ArrayList<>(24);
        field(Mapping.PARTITION).addNumber(FieldKind.LONG, address.partition(), document);
        field(Mapping.OFFSET).addNumber(FieldKind.LONG, address.offset(), document);
        if (timestampMs >= 0) field(Mapping.TIMESTAMP).addNumber(FieldKind.DATE, timestampMs, document);
        return document;
    }

    /// Returns the number of values that exceed a limit.
    private int addValues(List<RecordValues.Value> values, boolean isEnvelope, List<IndexableField> document) {
        int skipped = 0;
        int fieldLimit = -1;
        for (RecordValues.Value value : values) {
            String path = value.path();
            if (!isSelected(selected, path)) continue;
            MappedField field = value.overflows() ? null : fields.get(path);
            if (field == null && !value.overflows()) {
                if (fieldLimit < 0) fieldLimit = fieldLimit(values);
                if (fields.size() < fieldLimit) field = field(path);
            }
            boolean isCopy = isEnvelope && isInPayloadToo(path) && fields.containsKey(Mapping.PAYLOAD + path);
            if (value.text().length() > maxChars) {
                skipped++;
                document.add(Gap.DROPPED_VALUES.field(""));
            } else if (field == null) {
                skipped++;
                document.add(Gap.OVERFLOW.field(path));
                boolean isCopyOfText =
                        isEnvelope && isInPayloadToo(path) && isSelected(selected, Mapping.PAYLOAD + path);
                if (!isCopyOfText) field(Mapping.OVERFLOW).own().addText(value.asText(), document);
            } else {
                (isCopy ? field : field.own()).add(value, document);
            }
        }
        return skipped;
    }

    /// Use it for the paths of an envelope.
    private static boolean isInPayloadToo(String path) {
        return !isWithin(path, "schema") && !isWithin(path, "payload") && !isWithin(path, Mapping.HEADERS);
    }

    /// A record whose new fields do not all fit gets a tenth of the free places, and leaves the rest to later records.
    private int fieldLimit(List<RecordValues.Value> values) {
        int free = MAX_FIELDS - fields.size();
        if (free <= 0) return MAX_FIELDS;
        long needed = values.stream()
                .filter(value -> !value.overflows())
                .map(RecordValues.Value::path)
                .filter(path -> !fields.containsKey(path) && isSelected(selected, path))
                .distinct()
                .count();
        return needed <= free ? MAX_FIELDS : fields.size() + free / 10;
    }

    /// @param selected the value of `chronik.search.fields`
    public static boolean isSelected(List<String> selected, String path) {
        if (selected.isEmpty() || selected.contains("*")) return true;
        for (String entry : selected) {
            if (isWithin(path, entry) || (entry.endsWith(KEYWORD_SUFFIX) && entry.equals(path + KEYWORD_SUFFIX)))
                return true;
        }
        return false;
    }

    private static boolean isWithin(String path, String parent) {
        return path.startsWith(parent) && (path.length() == parent.length() || path.charAt(parent.length()) == '.');
    }

    private String embeddedText(RecordValues values, @Nullable String key, boolean isEnvelope) {
        if (embedded.isEmpty()) return "";
        List<String> texts = new ArrayList<>();
        for (String path : embedded) {
            if (key != null && path.equals(Mapping.KEY)) texts.add(key);
            for (RecordValues.Value value : values.values()) {
                boolean isText = value.form() == RecordValues.Form.STRING || value.form() == RecordValues.Form.LITERAL;
                if (!isText || !isWithin(value.path(), path)) continue;
                boolean isRepeated = isEnvelope
                        && isInPayloadToo(value.path())
                        && embedded.stream().anyMatch(other -> isWithin(Mapping.PAYLOAD + value.path(), other));
                if (!isRepeated) texts.add(value.text());
            }
        }
        return String.join("\n", texts).strip();
    }

    private MappedField field(String path) {
        MappedField field = fields.get(path);
        if (field == null) {
            field = new MappedField(path, initial, selected.contains(path + KEYWORD_SUFFIX), () -> hasChanged = true);
            fields.put(path, field);
        }
        return field;
    }

    private void publish() {
        if (!hasChanged) return;
        hasChanged = false;
        SortedMap<String, Set<FieldKind>> kinds = new TreeMap<>();
        Set<String> prose = new TreeSet<>();
        Set<String> fractional = new TreeSet<>();
        Set<String> copied = new TreeSet<>();
        fields.forEach((path, field) -> {
            if (!field.kinds().isEmpty()) kinds.put(path, field.kinds());
            if (field.isProse()) prose.add(path);
            if (field.isFractional()) fractional.add(path);
            if (field.isCopy()) copied.add(path);
        });
        mapping = new Mapping(
                Collections.unmodifiableSortedMap(kinds),
                Collections.unmodifiableSet(prose),
                Collections.unmodifiableSet(fractional),
                Collections.unmodifiableSet(copied));
    }
}

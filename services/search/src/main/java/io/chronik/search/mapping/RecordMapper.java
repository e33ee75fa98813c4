package io.chronik.search.mapping;

import io.chronik.search.protocol.IndexSpec;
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
/// is thread-safe.
public final class RecordMapper {
    public static final int MAX_FIELDS = 1_000;

    private static final String KEYWORD_SUFFIX = ".keyword";

    private final IndexSpec spec;
    private final Mapping initial;
    private final List<String> selected;
    private final List<String> embedded;
    private final @Nullable String vectorPath;
    private final int maxChars;
    private final Map<String, MappedField> fields = new HashMap<>();
    private boolean hasChanged;
    private volatile Mapping mapping;

    /// @param known the fields of the documents that the index has already
    public RecordMapper(IndexSpec spec, Mapping known) {
        this.spec = spec;
        initial = known;
        mapping = known;
        selected = spec.fields().contains("*") ? List.of() : spec.fields();
        embedded = spec.vectors().map(IndexSpec.Vectors::embeddedFields).orElse(List.of());
        vectorPath = spec.vectors().map(IndexSpec.Vectors::field).orElse(null);
        maxChars = Analyzers.maxChars(spec.analyzer());
        known.fields().keySet().forEach(this::field);
        field(Mapping.PARTITION).use(FieldKind.LONG);
        field(Mapping.OFFSET).use(FieldKind.LONG);
        field(Mapping.TIMESTAMP).use(FieldKind.DATE);
        if (vectorPath != null) field(vectorPath).use(FieldKind.VECTOR);
        publish();
    }

    /// Includes the fields of every record that has been mapped.
    public Mapping mapping() {
        return mapping;
    }

    /// @param timestampMs negative if the record has none
    public MappedRecord map(RecordAddress address, long timestampMs, RecordText record) {
        RecordValues values = RecordValues.of(record, vectorPath);
        List<IndexableField> document = new ArrayList<>(24);
        field(Mapping.PARTITION).addNumber(FieldKind.LONG, address.partition(), document);
        field(Mapping.OFFSET).addNumber(FieldKind.LONG, address.offset(), document);
        if (timestampMs >= 0) field(Mapping.TIMESTAMP).addNumber(FieldKind.DATE, timestampMs, document);
        int skipped = values.skipped() + addValues(values.values(), document);
        String key = record.key();
        if (key != null && key.length() > maxChars) skipped++;
        else if (key != null) field(Mapping.KEY).addString(key, document);
        publish();
        return new MappedRecord(
                document, skipped, embedded.isEmpty() ? values.vector() : null, embeddedText(values, key));
    }

    /// Returns the number of values that exceed a limit.
    private int addValues(List<RecordValues.Value> values, List<IndexableField> document) {
        int skipped = 0;
        int fieldLimit = -1;
        for (RecordValues.Value value : values) {
            if (!isSelected(value.path())) continue;
            MappedField field = fields.get(value.path());
            if (field == null) {
                if (fieldLimit < 0) fieldLimit = fieldLimit(values);
                if (fields.size() < fieldLimit) field = field(value.path());
            }
            boolean isString = value.kind() == FieldKind.TEXT;
            if (value.text().length() > maxChars) {
                skipped++;
            } else if (field == null || value.path().equals(Mapping.OVERFLOW)) {
                skipped++;
                if (isString) field(Mapping.OVERFLOW).addText(value.text(), document);
            } else if (isString) {
                field.addString(value.text(), document);
            } else {
                field.addNumber(value.kind(), value.number(), document);
            }
        }
        return skipped;
    }

    /// A record whose new fields do not all fit gets a tenth of the free places, and leaves the rest to later records.
    private int fieldLimit(List<RecordValues.Value> values) {
        int free = MAX_FIELDS - fields.size();
        if (free <= 0) return MAX_FIELDS;
        long needed = values.stream()
                .map(RecordValues.Value::path)
                .filter(path -> !fields.containsKey(path) && isSelected(path))
                .distinct()
                .count();
        return needed <= free ? MAX_FIELDS : fields.size() + free / 10;
    }

    private boolean isSelected(String path) {
        if (selected.isEmpty()) return true;
        for (String entry : selected) {
            if (isWithin(path, entry) || (entry.endsWith(KEYWORD_SUFFIX) && entry.equals(path + KEYWORD_SUFFIX)))
                return true;
        }
        return false;
    }

    private static boolean isWithin(String path, String parent) {
        return path.startsWith(parent) && (path.length() == parent.length() || path.charAt(parent.length()) == '.');
    }

    private String embeddedText(RecordValues values, @Nullable String key) {
        if (embedded.isEmpty()) return "";
        List<String> texts = new ArrayList<>();
        for (String path : embedded) {
            if (key != null && path.equals(Mapping.KEY)) texts.add(key);
            for (RecordValues.Value value : values.values()) {
                if (value.kind() == FieldKind.TEXT && isWithin(value.path(), path)) texts.add(value.text());
            }
        }
        return String.join("\n", texts).strip();
    }

    private MappedField field(String path) {
        MappedField field = fields.get(path);
        if (field == null) {
            field = new MappedField(
                    path, initial, spec.fields().contains(path + KEYWORD_SUFFIX), () -> hasChanged = true);
            fields.put(path, field);
        }
        return field;
    }

    private void publish() {
        if (!hasChanged) return;
        hasChanged = false;
        SortedMap<String, Set<FieldKind>> kinds = new TreeMap<>();
        Set<String> prose = new TreeSet<>();
        fields.forEach((path, field) -> {
            if (!field.kinds().isEmpty()) kinds.put(path, field.kinds());
            if (field.isProse()) prose.add(path);
        });
        mapping = new Mapping(Collections.unmodifiableSortedMap(kinds), Collections.unmodifiableSet(prose));
    }
}

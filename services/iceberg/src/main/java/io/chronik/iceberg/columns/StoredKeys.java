package io.chronik.iceberg.columns;

import io.chronik.schemas.wire.SchemaId;
import io.chronik.sql.table.scan.KeyForm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How a table of latest rows has made the text of its keys, which decides what row a record replaces. It is a
/// part of the [Origins]. Pure.
///
/// @param notations of the origins, with an entry for each form of keys that were decoded, and for each form of
///     keys that were stored as bytes
public record StoredKeys(Map<String, String> notations) {
    private static final String DECODED = "decoded key ";
    private static final String BYTES = "raw key ";

    private static final String GROUP = "raw group ";
    /// Keys that seem to have more unknown ids are binary numbers. Further ids are recorded by [#groupOf].
    private static final int MAX_RAW_FORMS = 32;

    public static StoredKeys of(Columns columns) {
        return new StoredKeys(columns.origins().map(Origins::notations).orElse(Map.of()));
    }

    boolean isFull() {
        return forms(BYTES).size() >= MAX_RAW_FORMS;
    }

    /// @param digest of the schema by which such keys are decoded
    static Map.Entry<String, String> entry(KeyForm form, Optional<String> digest) {
        return Map.entry((digest.isPresent() ? DECODED : BYTES) + textOf(form), digest.orElse(""));
    }

    /// Stands for the ids of the same bit length, or for all GUIDs.
    public static String groupOf(KeyForm form) {
        return textOf(new KeyForm(
                form.id().map(id -> switch (id) {
                    case SchemaId.Id(int number) -> new SchemaId.Id(Integer.highestOneBit(number));
                    case SchemaId.Guid _ -> new SchemaId.Guid(new UUID(0, 0));
                }),
                form.isInHeader()));
    }

    /// The entry for a raw form that finds no room.
    static Map.Entry<String, String> groupEntry(KeyForm form) {
        return Map.entry(GROUP + groupOf(form), "");
    }

    /// The groups with raw keys that are not recorded singly. Each has a digest of its ids that had a schema then,
    /// which is empty until [#withGroup].
    public Map<String, String> groups() {
        return forms(GROUP).stream()
                .collect(Collectors.toMap(group -> group, group -> notations.getOrDefault(GROUP + group, "")));
    }

    public static Columns withGroup(Columns columns, String group, String digest) {
        Map<String, String> next = new TreeMap<>(of(columns).notations);
        next.put(GROUP + group, digest);
        return columns.with(columns.origins().map(origins -> new Origins(origins.formats(), next)));
    }

    /// Whether the table has keys of this form with another text.
    boolean differ(KeyForm form, String digest) {
        return notations.containsKey(BYTES + textOf(form))
                || !notations.getOrDefault(DECODED + textOf(form), digest).equals(digest);
    }

    /// The decoded forms, with the digest of each form's schema.
    public Map<KeyForm, String> decoded() {
        return forms(DECODED).stream()
                .collect(Collectors.toMap(StoredKeys::parse, form -> notations.getOrDefault(DECODED + form, "")));
    }

    public List<KeyForm> raw() {
        return forms(BYTES).stream().map(StoredKeys::parse).toList();
    }

    public boolean hasOnly(KeyForm form) {
        return Stream.concat(forms(BYTES).stream(), forms(DECODED).stream()).allMatch(textOf(form)::equals);
    }

    /// The columns after a conversion that decodes the keys of this form.
    public static Columns decoding(Columns columns, KeyForm form, String digest) {
        Map<String, String> next = new TreeMap<>(of(columns).notations);
        next.remove(BYTES + textOf(form));
        next.put(DECODED + textOf(form), digest);
        return columns.with(columns.origins().map(origins -> new Origins(origins.formats(), next)));
    }

    /// Whether a conversion to `later` must decode the keys again.
    public boolean areDecodedIn(StoredKeys later) {
        return !later.forms(BYTES).containsAll(forms(BYTES));
    }

    private List<String> forms(String kind) {
        return notations.keySet().stream()
                .filter(name -> name.startsWith(kind))
                .map(name -> name.substring(kind.length()))
                .toList();
    }

    private static String textOf(KeyForm form) {
        String place = form.isInHeader() ? "header:" : "prefix:";
        return form.id()
                .map(id -> switch (id) {
                    case SchemaId.Id(int number) -> place + number;
                    case SchemaId.Guid(UUID guid) -> place + guid;
                })
                .orElse("plain");
    }

    private static KeyForm parse(String text) {
        return new KeyForm(Origins.schemaIdIn(text), text.startsWith("header"));
    }
}

package io.chronik.admin.record;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.chronik.protocol.DidYouMean;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Looks at the first records of a search to explain why a condition on a JSON field matches none of them: the field
/// has another name, another type, or a value that is almost the same.
final class FieldSample {
    private static final int MAX_RECORDS = 100;
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_PATHS = 200;
    private static final int MAX_PATH_LENGTH = 200;
    private static final int MAX_VALUE_LENGTH = 80;
    private static final int LISTED_PATHS = 8;

    private final Condition.Field condition;
    private final String part;
    private final String wantedPath;
    private final Set<String> paths = new LinkedHashSet<>();
    private int records;
    private long bytes;
    private boolean hasMatched;
    private boolean hasField;
    private boolean hasComparableValue;
    private Optional<String> similarValue = Optional.empty();

    FieldSample(Condition.Field condition) {
        this.condition = condition;
        this.part = condition.part().name().toLowerCase(Locale.ROOT);
        this.wantedPath = part + "." + condition.field().path();
    }

    void onRecord(RecordView record) {
        if (hasMatched || records == MAX_RECORDS || bytes >= MAX_BYTES) return;
        records++;
        ByteRange run = condition.textOf(record);
        if (run == null) return;
        bytes += run.size();
        hasMatched = condition.holdsFor(record);
        try (JsonParser json = JsonField.JSON.createParser(run.array(), run.from(), run.size())) {
            JsonToken first = json.nextToken();
            if (first != null && first.isStructStart()) read(json, part);
        } catch (IOException notJson) {
            // The fields before the error still count, as they do for the condition.
        }
    }

    private void read(JsonParser json, String path) throws IOException {
        if (path.length() > MAX_PATH_LENGTH) {
            json.skipChildren();
        } else if (json.hasToken(JsonToken.START_ARRAY)) {
            while (json.nextToken() != JsonToken.END_ARRAY) read(json, path);
        } else if (json.hasToken(JsonToken.START_OBJECT)) {
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                json.nextToken();
                // A path cannot name a field that has a dot in its name.
                read(json, path + "." + (name.contains(".") ? '"' + name + '"' : name));
            }
        } else {
            if (paths.size() < MAX_PATHS) paths.add(path);
            if (path.equals(wantedPath)) onValue(json);
        }
    }

    private void onValue(JsonParser json) throws IOException {
        JsonField field = condition.field();
        boolean isNumber = JsonField.isNumber(json);
        hasField = true;
        hasComparableValue |=
                (field.isNumeric() ? isNumber : !json.currentToken().isNumeric())
                        || field.operator().equals("!=");
        String value = json.getText();
        if (!field.operator().equals("=") || value.isEmpty() || value.length() > MAX_VALUE_LENGTH) return;
        String lower = value.toLowerCase(Locale.ROOT);
        String wanted = field.text().toLowerCase(Locale.ROOT);
        boolean isPart = !json.currentToken().isNumeric() && !field.isNumeric() && lower.contains(wanted);
        if (lower.equals(wanted) || (isPart && similarValue.isEmpty())) similarValue = Optional.of(value);
    }

    Optional<String> hint() {
        if (hasMatched || records == 0) return Optional.empty();
        if (!hasField) return Optional.of(missingField());
        if (similarValue.isPresent())
            return Optional.of("= compares the whole value, and case matters: " + wantedPath + " has values such as \""
                    + similarValue.get() + "\".");
        if (hasComparableValue) return Optional.empty();
        if (!condition.field().isNumeric())
            return Optional.of(wantedPath + " holds numbers; write a number like 1000 or -2.5.");
        return condition.field().operator().equals("=")
                ? Optional.empty()
                : Optional.of(wantedPath + " does not hold numbers, so it cannot be compared with one.");
    }

    private String missingField() {
        String none =
                records == 1 ? "The record that was sampled has no " : "None of " + records + " sampled records has a ";
        if (paths.isEmpty()) return none + part + " with JSON fields; " + part + ":TEXT finds plain text.";
        String lastName = wantedPath.substring(wantedPath.lastIndexOf('.'));
        List<String> related = paths.stream()
                .filter(path -> path.endsWith(lastName) || path.startsWith(wantedPath + "."))
                .toList();
        String misspelt = DidYouMean.among(
                paths.stream().map(path -> path.substring(part.length())).toList(),
                wantedPath.substring(part.length()));
        if (related.isEmpty() && !misspelt.isEmpty())
            return none + "field " + wantedPath + misspelt.replace(" .", " " + part + ".");
        return none + "field " + wantedPath + " with a simple value. Fields include "
                + (related.isEmpty() ? paths : related)
                        .stream().limit(LISTED_PATHS).collect(Collectors.joining(", "))
                + ".";
    }
}

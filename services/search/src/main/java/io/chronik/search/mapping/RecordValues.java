package io.chronik.search.mapping;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.chronik.base.JsonFactories;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.apache.lucene.util.NumericUtils;
import org.apache.lucene.util.UnicodeUtil;
import org.jspecify.annotations.Nullable;

/// The scalar values of one record with their paths, and its vector.
final class RecordValues {
    static final int MAX_DEPTH = 20;
    static final int MAX_PATH_CHARS = 256;
    static final int MAX_VALUES = 50_000;

    /// Python writes `NaN` and `Infinity`, which must not cost a record its other fields.
    private static final JsonFactory JSON = JsonFactories.create()
            .rebuild()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    private static final Set<String> RESERVED =
            Set.of(Mapping.PARTITION, Mapping.OFFSET, Mapping.TIMESTAMP, Mapping.KEY, Mapping.OVERFLOW);

    /// @param kind `TEXT` for every string
    record Value(String path, FieldKind kind, String text, long number) {}

    private final @Nullable String vectorPath;
    private final List<Value> values = new ArrayList<>();
    private float @Nullable [] vector;
    private int skipped;

    private RecordValues(@Nullable String vectorPath) {
        this.vectorPath = vectorPath;
    }

    static RecordValues of(RecordText record, @Nullable String vectorPath) {
        RecordValues result = new RecordValues(vectorPath);
        String value = record.value();
        if (value != null && !result.readJson(value)) {
            result = new RecordValues(vectorPath);
            result.add(Mapping.VALUE, FieldKind.TEXT, value, 0);
        }
        for (var header : record.headers())
            result.add(child(Mapping.HEADERS, header.getKey()), FieldKind.TEXT, header.getValue(), 0);
        return result;
    }

    /// Values that are nested too deeply, or have a path that is reserved or too long, have the path
    /// [Mapping#OVERFLOW].
    List<Value> values() {
        return values;
    }

    /// Null if the record has none, and empty if it is not an array of numbers.
    float @Nullable [] vector() {
        return vector;
    }

    int skipped() {
        return skipped;
    }

    private boolean readJson(String text) {
        if (!mayBeJson(text)) return false;
        try (JsonParser json = JSON.createParser(text)) {
            JsonToken first = json.nextToken();
            if (first == JsonToken.START_OBJECT) readObject(json, null, 1);
            else read(json, Mapping.VALUE, 1);
            // A bare number or boolean is also found as a word.
            if (first.isNumeric() || first.isBoolean()) add(Mapping.VALUE, FieldKind.TEXT, text, 0);
            return json.nextToken() == null;
        } catch (IOException | IllegalStateException _) {
            return false;
        }
    }

    /// Spares most plain text the cost of an exception.
    private static boolean mayBeJson(String text) {
        String stripped = text.strip();
        if (stripped.isEmpty()) return false;
        char last = stripped.charAt(stripped.length() - 1);
        return switch (stripped.charAt(0)) {
            case '{' -> last == '}';
            case '[' -> last == ']';
            case '"' -> last == '"';
            case 't', 'f' -> stripped.equals("true") || stripped.equals("false");
            default -> Character.isDigit(last) && stripped.indexOf(' ') < 0;
        };
    }

    private void readObject(JsonParser json, @Nullable String path, int depth) throws IOException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            json.nextToken();
            read(json, depth > MAX_DEPTH ? Mapping.OVERFLOW : child(path, name), depth + 1);
        }
    }

    private static String child(@Nullable String parent, String name) {
        if (Mapping.OVERFLOW.equals(parent)) return Mapping.OVERFLOW;
        String path = parent == null ? name : parent + "." + name;
        // Lucene would store an unpaired surrogate as another character.
        boolean isValid = !path.isEmpty() && path.length() <= MAX_PATH_CHARS && UnicodeUtil.validUTF16String(name);
        return isValid && !RESERVED.contains(path) ? path : Mapping.OVERFLOW;
    }

    private void read(JsonParser json, String path, int depth) throws IOException {
        JsonToken token = json.currentToken();
        if (token == JsonToken.VALUE_NULL) return;
        if (path.equals(vectorPath)) {
            float[] next = readVector(json);
            vector = vector == null ? next : new float[0];
            return;
        }
        switch (token) {
            case START_OBJECT -> readObject(json, path, depth);
            case START_ARRAY -> {
                while (json.nextToken() != JsonToken.END_ARRAY) read(json, path, depth);
            }
            case VALUE_STRING -> add(path, FieldKind.TEXT, json.getText(), 0);
            case VALUE_TRUE, VALUE_FALSE -> add(path, FieldKind.BOOLEAN, "", token == JsonToken.VALUE_TRUE ? 1 : 0);
            default -> readNumber(json, path);
        }
    }

    private void readNumber(JsonParser json, String path) throws IOException {
        if (json.currentToken() == JsonToken.VALUE_NUMBER_INT
                && json.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
            add(path, FieldKind.LONG, "", json.getLongValue());
            return;
        }
        // Adding zero turns -0.0 into 0.0.
        double number = json.getDoubleValue() + 0.0;
        if (Double.isFinite(number)) add(path, FieldKind.DOUBLE, "", NumericUtils.doubleToSortableLong(number));
        else skipped++;
    }

    private static float[] readVector(JsonParser json) throws IOException {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            json.skipChildren();
            return new float[0];
        }
        float[] numbers = new float[128];
        int count = 0;
        boolean isValid = true;
        while (json.nextToken() != JsonToken.END_ARRAY) {
            isValid &= json.currentToken().isNumeric() && count < VectorField.MAX_DIMENSIONS;
            json.skipChildren();
            if (!isValid) continue;
            if (count == numbers.length) numbers = Arrays.copyOf(numbers, count * 2);
            numbers[count++] = json.getFloatValue();
        }
        return Arrays.copyOf(numbers, isValid ? count : 0);
    }

    private void add(String path, FieldKind kind, String text, long number) {
        if (values.size() < MAX_VALUES) values.add(new Value(path, kind, text, number));
        else skipped++;
    }
}

package io.chronik.search.mapping;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.chronik.base.JsonFactories;
import io.chronik.schemas.DataType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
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

    enum Form {
        /// A string that may be a time or a number.
        STRING,
        /// A string that is nothing else.
        LITERAL,
        BYTES,
        /// Has a `number`, and no `text`.
        INTEGER,
        /// Any other number, as its `text`.
        NUMBER,
        /// Has the `number` 0 or 1, and no `text`.
        BOOLEAN
    }

    /// @param overflows whether the value is nested too deeply, or its path is reserved or too long
    record Value(String path, boolean overflows, Form form, String text, long number) {
        String asText() {
            if (form == Form.BOOLEAN) return Boolean.toString(number == 1);
            return form == Form.INTEGER ? Long.toString(number) : text;
        }
    }

    private final List<String> vectorPaths;
    private final List<Value> values = new ArrayList<>();
    private float @Nullable [] vector;
    private int skipped;

    private RecordValues(List<String> vectorPaths) {
        this.vectorPaths = vectorPaths;
    }

    static RecordValues of(RecordText record, List<String> vectorPaths) {
        RecordValues result = new RecordValues(vectorPaths);
        String value = record.value();
        if (value != null && !result.readJson(value, record.type())) {
            result = new RecordValues(vectorPaths);
            result.add(new Value(Mapping.VALUE, false, Form.STRING, value, 0));
        }
        for (var header : record.headers()) {
            String path = child(Mapping.HEADERS, header.getKey());
            Form form = ExactNumbers.isQuotedNumber(header.getValue()) ? Form.LITERAL : Form.STRING;
            result.add(new Value(path, !isValid(path, header.getKey()), form, header.getValue(), 0));
        }
        return result;
    }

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

    private boolean readJson(String text, DataType type) {
        if (!mayBeJson(text)) return false;
        try (JsonParser json = JSON.createParser(text)) {
            JsonToken first = json.nextToken();
            if (first == JsonToken.START_OBJECT) readObject(json, null, false, type, 1);
            else read(json, Mapping.VALUE, false, type, 1);
            // A bare number or boolean is also found as a word.
            if (first.isNumeric() || first.isBoolean()) add(new Value(Mapping.VALUE, false, Form.LITERAL, text, 0));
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

    private void readObject(JsonParser json, @Nullable String parent, boolean overflows, DataType type, int depth)
            throws IOException {
        for (int position = 0; json.nextToken() == JsonToken.FIELD_NAME; position++) {
            String name = json.currentName();
            String path = child(parent, name);
            json.nextToken();
            read(
                    json,
                    path,
                    overflows || depth > MAX_DEPTH || !isValid(path, name),
                    TypeCursor.member(type, name, position),
                    depth + 1);
        }
    }

    /// A path that is too long is truncated, and is still too long.
    private static String child(@Nullable String parent, String name) {
        String path = parent == null ? name : parent + "." + name;
        return path.length() > MAX_PATH_CHARS ? path.substring(0, MAX_PATH_CHARS + 1) : path;
    }

    private static boolean isValid(String path, String name) {
        // Lucene would store an unpaired surrogate as another character.
        return !path.isEmpty()
                && path.length() <= MAX_PATH_CHARS
                && UnicodeUtil.validUTF16String(name)
                && !RESERVED.contains(path);
    }

    private void read(JsonParser json, String path, boolean overflows, DataType type, int depth) throws IOException {
        JsonToken token = json.currentToken();
        if (token == JsonToken.VALUE_NULL) return;
        if (!overflows && vectorPaths.contains(path)) {
            float[] next = readVector(json);
            vector = vector == null ? next : new float[0];
            return;
        }
        switch (token) {
            case START_OBJECT -> readObject(json, path, overflows, type, depth);
            case START_ARRAY -> {
                DataType element = TypeCursor.element(type);
                while (json.nextToken() != JsonToken.END_ARRAY) read(json, path, overflows, element, depth);
            }
            case VALUE_STRING -> {
                String text = json.getText();
                add(new Value(path, overflows, TypeCursor.ofString(type, text), text, 0));
            }
            case VALUE_TRUE, VALUE_FALSE ->
                add(new Value(path, overflows, Form.BOOLEAN, "", token == JsonToken.VALUE_TRUE ? 1 : 0));
            default -> add(readNumber(json, path, overflows));
        }
    }

    private static Value readNumber(JsonParser json, String path, boolean overflows) throws IOException {
        if (json.currentToken() == JsonToken.VALUE_NUMBER_INT
                && json.getNumberType() != JsonParser.NumberType.BIG_INTEGER)
            return new Value(path, overflows, Form.INTEGER, "", json.getLongValue());
        String text = json.getText();
        // The parser knows several spellings of infinity.
        boolean hasDigits = Character.isDigit(text.charAt(text.length() - 1));
        return new Value(path, overflows, Form.NUMBER, hasDigits ? text : Double.toString(json.getDoubleValue()), 0);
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

    private void add(Value value) {
        if (values.size() < MAX_VALUES) values.add(value);
        else skipped++;
    }
}

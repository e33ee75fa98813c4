package io.chronik.admin.record;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.chronik.base.JsonFactories;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A condition on a JSON field. Numbers are compared numerically, also in quotes, and everything else as text. If the
/// path crosses an array, any element may match. Invalid JSON and a missing field never match.
final class JsonField {
    /// Python writes `NaN` and `Infinity` without quotes.
    static final JsonFactory JSON = JsonFactories.create()
            .rebuild()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    private static final Pattern NUMBER =
            Pattern.compile("-?(0|[1-9][0-9]{0,99})(\\.[0-9]{1,100})?([eE][-+]?[0-9]{1,3})?");

    private final List<String> path;
    private final String operator;
    private final String text;
    private final @Nullable BigDecimal number;

    /// A prefilter that is faster than parsing. It holds for all matching bytes, unless they contain escapes.
    private final Predicate<ByteRange> needed;

    private volatile @Nullable JsonField moved;

    JsonField(String path, String operator, String text) {
        this.path = List.of(path.split("\\.", -1));
        this.operator = operator;
        this.text = text;
        this.number = text.matches("-?[0-9]+(\\.[0-9]+)?") ? new BigDecimal(text) : null;
        this.needed = number == null
                ? new TextFinder(operator.startsWith("=") ? text : this.path.getLast())::isIn
                : NumberPrefilter.of(this.path.getLast(), operator, number.doubleValue())::mayBeIn;
    }

    String path() {
        return String.join(".", path);
    }

    /// The same condition on another field.
    JsonField at(String otherPath) {
        JsonField last = moved;
        if (last == null || !last.path().equals(otherPath)) {
            last = new JsonField(otherPath, operator, text);
            moved = last;
        }
        return last;
    }

    String operator() {
        return operator;
    }

    String text() {
        return text;
    }

    boolean isNumeric() {
        return number != null;
    }

    private interface ValueTest {
        boolean holds(JsonParser json) throws IOException;
    }

    boolean holdsIn(@Nullable ByteRange run) {
        return run != null && (needed.test(run) || JsonEscapes.hasBackslash(run)) && any(run, this::compares);
    }

    /// Whether the JSON has a simple value at the path.
    boolean isIn(ByteRange run) {
        return any(run, _ -> true);
    }

    private boolean any(ByteRange run, ValueTest test) {
        try (JsonParser json = JSON.createParser(run.array(), run.from(), run.size())) {
            return json.nextToken() != null && holds(json, 0, test);
        } catch (IOException | NumberFormatException noJson) {
            return false;
        }
    }

    /// Tests the value at the parser's position, which is `depth` names into the path. Consumes a value that does
    /// not match.
    private boolean holds(JsonParser json, int depth, ValueTest test) throws IOException {
        if (json.hasToken(JsonToken.START_ARRAY)) {
            while (json.nextToken() != JsonToken.END_ARRAY) if (holds(json, depth, test)) return true;
            return false;
        }
        if (!json.hasToken(JsonToken.START_OBJECT)) return depth == path.size() && test.holds(json);
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            if (depth == path.size() || !name.equals(path.get(depth))) json.skipChildren();
            else if (holds(json, depth + 1, test)) return true;
        }
        return false;
    }

    /// Whether the parser is at a finite number, with or without quotes.
    static boolean isNumber(JsonParser json) throws IOException {
        return json.hasToken(JsonToken.VALUE_STRING)
                ? NUMBER.matcher(json.getText()).matches()
                : json.currentToken().isNumeric() && !json.isNaN();
    }

    private boolean compares(JsonParser json) throws IOException {
        boolean isString = json.hasToken(JsonToken.VALUE_STRING);
        // A version "1.10" is not the version "1.1".
        boolean isText = isString && "=!".indexOf(operator.charAt(0)) >= 0;
        boolean numbers = !isText && isNumber(json);
        int order = number != null && numbers
                ? (isString ? new BigDecimal(json.getText()) : json.getDecimalValue()).compareTo(number)
                : json.getText().compareTo(text);
        boolean alike = number != null ? numbers : isString;
        return switch (operator) {
            case "!=" -> order != 0;
            case "<" -> alike && order < 0;
            case "<=" -> alike && order <= 0;
            case ">" -> alike && order > 0;
            case ">=" -> alike && order >= 0;
            default -> order == 0;
        };
    }
}

package io.chronik.admin.record;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.chronik.base.JsonFactories;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A condition on a JSON field. Numbers are compared numerically, and everything else as text. If the path crosses
/// an array, any element may match. Invalid JSON and a missing field never match.
final class JsonField {
    private static final JsonFactory JSON = JsonFactories.create();
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9][0-9]{0,19}");

    private final List<String> path;
    private final String operator;
    private final String text;
    private final @Nullable BigDecimal number;

    /// A prefilter that is faster than parsing. It holds for all matching bytes, unless they contain escapes.
    private final Predicate<ByteRange> needed;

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

    String operator() {
        return operator;
    }

    String text() {
        return text;
    }

    boolean isNumeric() {
        return number != null;
    }

    boolean holdsIn(@Nullable ByteRange run, boolean quotesIntegers) {
        if (run == null || !(needed.test(run) || JsonEscapes.hasBackslash(run))) return false;
        try (JsonParser json = JSON.createParser(run.array(), run.from(), run.size())) {
            return json.nextToken() != null && holds(json, 0, quotesIntegers);
        } catch (IOException | NumberFormatException noJson) {
            return false;
        }
    }

    /// Tests the value at the parser's position, which is `depth` names into the path. Consumes a value that does
    /// not match.
    private boolean holds(JsonParser json, int depth, boolean quotesIntegers) throws IOException {
        if (json.hasToken(JsonToken.START_ARRAY)) {
            while (json.nextToken() != JsonToken.END_ARRAY) if (holds(json, depth, quotesIntegers)) return true;
            return false;
        }
        if (!json.hasToken(JsonToken.START_OBJECT)) return depth == path.size() && compares(json, quotesIntegers);
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            if (depth == path.size() || !name.equals(path.get(depth))) json.skipChildren();
            else if (holds(json, depth + 1, quotesIntegers)) return true;
        }
        return false;
    }

    /// Whether the parser is at a string that holds a 64-bit integer.
    static boolean isQuotedInteger(JsonParser json) throws IOException {
        return json.hasToken(JsonToken.VALUE_STRING)
                && INTEGER.matcher(json.getText()).matches();
    }

    private boolean compares(JsonParser json, boolean quotesIntegers) throws IOException {
        boolean isQuoted = quotesIntegers && isQuotedInteger(json);
        boolean numbers = isQuoted || json.currentToken().isNumeric();
        int order = number != null && numbers
                ? (isQuoted ? new BigDecimal(json.getText()) : json.getDecimalValue()).compareTo(number)
                : json.getText().compareTo(text);
        boolean alike = number != null ? numbers : json.hasToken(JsonToken.VALUE_STRING);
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

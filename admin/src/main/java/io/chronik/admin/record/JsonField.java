package io.chronik.admin.record;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// A condition on a field of JSON. Numbers are compared as numbers, all else as text. Where the path meets an array,
/// any of its elements may do. What is no JSON, or lacks the field, meets no condition.
final class JsonField {
    private static final JsonFactory JSON = new JsonFactory();

    private final List<String> path;
    private final String operator;
    private final String text;
    private final @Nullable BigDecimal number;

    /// What must stand in the bytes, unless they have escapes: looking is faster than parsing.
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

    boolean holdsIn(@Nullable ByteRange run) {
        if (run == null || !(needed.test(run) || JsonEscapes.hasBackslash(run))) return false;
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), run.array(), run.from(), run.size())) {
            return json.nextToken() != null && holds(json, 0);
        } catch (JacksonException | NumberFormatException noJson) {
            return false;
        }
    }

    /// For the value that begins here, after `depth` names of the path. When it does not, it is read to its end.
    private boolean holds(JsonParser json, int depth) {
        if (json.hasToken(JsonToken.START_ARRAY)) {
            while (json.nextToken() != JsonToken.END_ARRAY) if (holds(json, depth)) return true;
            return false;
        }
        if (!json.hasToken(JsonToken.START_OBJECT)) return depth == path.size() && compares(json);
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            json.nextToken();
            if (depth == path.size() || !name.equals(path.get(depth))) json.skipChildren();
            else if (holds(json, depth + 1)) return true;
        }
        return false;
    }

    private boolean compares(JsonParser json) {
        boolean numbers = json.currentToken().isNumeric();
        int order = number != null && numbers
                ? json.getDecimalValue().compareTo(number)
                : json.getString().compareTo(text);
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

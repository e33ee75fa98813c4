package io.chronik.schemas.change;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.TimeText;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reads values as columns of their own or of a wider type give them back. Another value throws an
/// [IllegalArgumentException] or a [java.time.DateTimeException].
public final class ColumnValues {
    /// Longer numbers are expensive to convert.
    static final int MAX_DIGITS = 12_000;

    private static final Pattern LOCAL_TIMESTAMP = Pattern.compile(".*\\d[T ][\\d:.]+");
    private static final Set<String> NON_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private ColumnValues() {}

    public static String text(JsonNode value) {
        if (!value.isTextual()) throw new IllegalArgumentException("not a string");
        return value.textValue();
    }

    public static boolean bool(JsonNode value) {
        return switch (value.asText()) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("not a boolean");
        };
    }

    public static BigDecimal number(JsonNode value) {
        if (!value.isNumber() && text(value).length() > MAX_DIGITS) throw new NumberFormatException("too long");
        BigDecimal number = value.isNumber() ? value.decimalValue() : new BigDecimal(text(value));
        if (Math.abs((long) number.scale()) > MAX_DIGITS) throw new NumberFormatException("out of range");
        return number;
    }

    /// @param isFloat whether it is a `float`, in its own shortest notation or in that of a `double`
    public static double real(JsonNode value, boolean isFloat) {
        String text = value.asText();
        if (NON_FINITE.contains(text)) return Double.parseDouble(text);
        var _ = number(value);
        double wide = Double.parseDouble(text);
        if (Double.isInfinite(wide)) throw new NumberFormatException("out of range");
        if (!isFloat) return wide;
        float narrow = Float.parseFloat(text);
        if (narrow != wide && Double.parseDouble(Float.toString(narrow)) != wide)
            throw new NumberFormatException("not a float");
        return narrow;
    }

    /// A date is its midnight, and a local timestamp is in UTC.
    public static Instant instant(String text) {
        if (text.indexOf(':') < 0) return LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC);
        return LOCAL_TIMESTAMP.matcher(text).matches()
                ? TimeText.localTimestamp(text).toInstant(ZoneOffset.UTC)
                : TimeText.timestamp(text).toInstant();
    }

    public static LocalDate date(String text) {
        Instant instant = instant(text);
        if (!instant.truncatedTo(ChronoUnit.DAYS).equals(instant)) throw new DateTimeException("not a date");
        return LocalDate.ofInstant(instant, ZoneOffset.UTC);
    }

    /// Whether `typed` has each of these values that is not null, in any notation.
    public static boolean areIn(JsonNode values, JsonNode typed) {
        if (values.isNull() || values.equals(typed)) return true;
        if (values.isObject())
            return typed.isObject()
                    && values.propertyStream().allMatch(field -> areIn(field.getValue(), typed.path(field.getKey())));
        if (values.isArray())
            return typed.isArray()
                    && values.size() == typed.size()
                    && IntStream.range(0, values.size()).allMatch(i -> areIn(values.get(i), typed.get(i)));
        if (!typed.isValueNode() || typed.isNull()) return false;
        try {
            return values.asText().equals(typed.asText())
                    || (typed.isNumber()
                            ? number(values).compareTo(number(typed)) == 0
                            : instant(text(values)).equals(instant(text(typed))));
        } catch (IllegalArgumentException | DateTimeException otherValue) {
            return false;
        }
    }
}

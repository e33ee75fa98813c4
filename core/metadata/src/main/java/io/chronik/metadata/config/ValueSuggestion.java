package io.chronik.metadata.config;

import io.chronik.base.TimeUnits;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Guesses the intended value of an invalid one: a number with a unit or separators, another word for true or
/// false, or a value with quotes or a trailing comment. The guess is used only in error messages, never as the
/// value.
public final class ValueSuggestion {
    private static final Pattern COMMENT = Pattern.compile("\\s+#.*", Pattern.DOTALL);
    private static final Pattern NUMBER = Pattern.compile("([-+]?\\d[\\d.,_'\u2019\\s\\p{Zs}]*?)[\\s\\p{Zs}]*([a-z]*)");
    private static final Pattern IN_THOUSANDS =
            Pattern.compile("[-+]?\\d{1,3}([,_'\u2019\\s\\p{Zs}]\\d{3})+(\\.\\d+)?");
    private static final Pattern IN_THOUSANDS_BY_POINT = Pattern.compile("[-+]?\\d{1,3}(\\.\\d{3}){2,}");
    /// Means one thousand in some locales, and one in others.
    private static final Pattern AMBIGUOUS = Pattern.compile("[-+]?\\d{1,3}\\.\\d{3}");
    private static final Map<String, Long> BYTES =
            Map.of("b", 1L, "k", 1L << 10, "m", 1L << 20, "g", 1L << 30, "t", 1L << 40);

    private ValueSuggestion() {}

    /// `value` without surrounding quotes and a trailing comment.
    public static String bare(String value) {
        String bare = COMMENT.matcher(value.strip()).replaceFirst("");
        if (bare.length() < 2) return bare;
        String ends = "" + bare.charAt(0) + bare.charAt(bare.length() - 1);
        boolean quoted = switch (ends) {
            case "\"\"", "''", "``", "\u201c\u201d", "\u201e\u201c", "\u2018\u2019", "\u00ab\u00bb" -> true;
            default -> false;
        };
        return quoted ? bare.substring(1, bare.length() - 1).strip() : bare;
    }

    /// The guess may still be invalid for `key`.
    static Optional<String> of(ConfigKey key, String written) {
        String bare = bare(written);
        return switch (key.type()) {
            case BOOLEAN -> flag(bare.toLowerCase(Locale.ROOT));
            case INT, SHORT, LONG -> wholeNumber(key.name(), bare.toLowerCase(Locale.ROOT));
            case DOUBLE -> Optional.of(bare.replace(',', '.'));
            case STRING, LIST, CLASS -> Optional.of(bare.toLowerCase(Locale.ROOT));
            case PASSWORD -> Optional.empty();
        };
    }

    private static Optional<String> flag(String word) {
        return switch (word) {
            case "yes", "on", "1", "y", "t", "true", "enable", "enabled" -> Optional.of("true");
            case "no", "off", "0", "n", "f", "false", "disable", "disabled" -> Optional.of("false");
            default -> Optional.empty();
        };
    }

    private static Optional<String> wholeNumber(String name, String text) {
        try {
            if (text.matches("\\d+(\\.\\d+)?e\\+?\\d{1,2}"))
                return Optional.of(new BigDecimal(text).toBigIntegerExact().toString());
            Matcher number = NUMBER.matcher(text);
            if (!number.matches() || AMBIGUOUS.matcher(number.group(1)).matches()) return Optional.empty();
            return factor(name, number.group(2))
                    .map(factor -> number(number.group(1))
                            .multiply(factor)
                            .toBigIntegerExact()
                            .toString());
        } catch (ArithmeticException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static BigDecimal number(String text) {
        if (IN_THOUSANDS_BY_POINT.matcher(text).matches()) return new BigDecimal(text.replace(".", ""));
        return new BigDecimal(
                IN_THOUSANDS.matcher(text).matches() ? text.replaceAll("[,_'\u2019\\s\\p{Zs}]", "") : text);
    }

    /// The factor that converts `unit` into the unit of the setting `name`, which is the name's last word.
    private static Optional<BigDecimal> factor(String name, String unit) {
        if (unit.isEmpty()) return Optional.of(BigDecimal.ONE);
        if (name.contains("bytes") || name.endsWith(".size")) {
            boolean known = unit.matches("[kmgt]?(i?b|bytes?)?");
            return known
                    ? Optional.of(BigDecimal.valueOf(BYTES.getOrDefault(unit.substring(0, 1), 1L)))
                    : Optional.empty();
        }
        Long countedMs = TimeUnits.lengthMs(singular(name.substring(name.lastIndexOf('.') + 1)))
                .orElse(null);
        Long unitMs = TimeUnits.lengthMs(singular(unit)).orElse(null);
        return countedMs == null || unitMs == null
                ? Optional.empty()
                : Optional.of(BigDecimal.valueOf(unitMs).divide(BigDecimal.valueOf(countedMs)));
    }

    private static String singular(String unit) {
        return unit.length() > 2 && unit.endsWith("s") ? unit.substring(0, unit.length() - 1) : unit;
    }
}

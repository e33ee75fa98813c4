package io.chronik.postgres.dialect;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.syntax.SqlNames;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The fields of `extract`, and the formats of `to_char`, `to_date` and `to_timestamp`.
final class TimeFormats {
    private static final Pattern PART =
            Pattern.compile("(?is)\"([^\"]*)\"|(FM)?(HH24|HH12|HH|MI|SS(?!SS)|MS|US|AM|PM|YYYY|IYYY|YY(?!Y)"
                    + "|MONTH|MON|MM|DAY|DY|DDD|DD|D|IW|ID(?!DD)|Q)|([^a-z0-9\"\\\\]|T(?![HMZ]))|.");
    private static final Map<String, String> CODES = Stream.of(
                    ("HH24=%H HH12=%I HH=%I MI=%M SS=%S MS=%g US=%f AM=%p PM=%p"
                                    + " YYYY=%Y IYYY=%G YY=%y MONTH=%B MON=%b MM=%m DAY=%A DY=%a DDD=%j DD=%d IW=%V ID=%u")
                            .split(" ", -1))
            .collect(Collectors.toUnmodifiableMap(
                    pair -> pair.substring(0, pair.indexOf('=')), pair -> pair.substring(pair.indexOf('=') + 1)));

    private TimeFormats() {}

    /// The engine's fields are integers: its seconds have no fraction, and `/` would round them.
    static String field(String field, String time, boolean isNumeric) {
        String micros = "CAST(date_part('microseconds', " + time + ") AS DECIMAL(18,0))";
        String name = field.toLowerCase(Locale.ROOT);
        if (name.equals("epoch") || name.equals("julian")) return "date_part('" + name + "', " + time + ")";
        String value = switch (name) {
            case "second", "seconds", "sec", "secs", "s" -> "(" + micros + " * 0.000001)";
            case "millisecond", "milliseconds", "msec", "msecs", "ms" -> "(" + micros + " * 0.001)";
            default -> "CAST(date_part(" + SqlNames.literal(name) + ", " + time + ") AS DECIMAL(18,0))";
        };
        return isNumeric ? value : "CAST(" + value + " AS DOUBLE)";
    }

    static String toChar(String time, String format) {
        StringJoiner parts = new StringJoiner(" || ", "(", ")").setEmptyValue("''");
        for (Matcher part = PART.matcher(format); part.find(); )
            parts.add(
                    part.group(3) == null
                            ? SqlNames.literal(literal(part))
                            : formatted(time, part.group(3), part.group(2) != null));
        return "if((" + time + ") IS NULL, NULL, " + parts + ")";
    }

    private static String formatted(String time, String written, boolean isTrimmed) {
        String name = written.toUpperCase(Locale.ROOT);
        if (name.equals("Q")) return "CAST(quarter(" + time + ") AS VARCHAR)";
        if (name.equals("D")) return "CAST(dayofweek(" + time + ") + 1 AS VARCHAR)";
        String text = "strftime(" + time + ", '" + CODES.get(name) + "')";
        if (!name.matches("MON(TH)?|DA?Y|[AP]M"))
            return isTrimmed && !name.matches("[MU]S") ? "CAST(CAST(" + text + " AS INTEGER) AS VARCHAR)" : text;
        if (written.equals(name)) text = "upper(" + text + ")";
        else if (Character.isLowerCase(written.charAt(0))) text = "lower(" + text + ")";
        return !isTrimmed && name.matches("MONTH|DAY") ? "rpad(" + text + ", 9, ' ')" : text;
    }

    static String parse(String text, String format) {
        StringBuilder codes = new StringBuilder();
        for (Matcher part = PART.matcher(format); part.find(); ) {
            String code = part.group(3) == null
                    ? literal(part).replace("%", "%%")
                    : CODES.get(part.group(3).toUpperCase(Locale.ROOT));
            if (code == null) throw unsupported(part);
            codes.append(code);
        }
        return "strptime(" + text + ", " + SqlNames.literal(codes.toString()) + ")";
    }

    private static String literal(Matcher part) {
        if (part.group(1) == null && part.group(4) == null) throw unsupported(part);
        return part.group(1) != null ? part.group(1) : part.group(4);
    }

    private static PgError unsupported(Matcher part) {
        return new PgError(
                SqlState.FEATURE_NOT_SUPPORTED,
                "the format is not supported at character " + (part.start() + 1)
                        + "; put text in double quotes, and format" + " numbers with round or printf");
    }
}

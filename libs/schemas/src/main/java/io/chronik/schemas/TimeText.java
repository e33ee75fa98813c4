package io.chronik.schemas;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads timestamps as ISO 8601 and as SQL write them. A time zone is never assumed and never dropped. Reading other
/// text throws [DateTimeException].
public final class TimeText {
    private static final Pattern TIMESTAMP = Pattern.compile(
            "([+-]?\\d{4,9}-\\d\\d-\\d\\d)[T ]([\\d:.]{5,18})(?: ?(Z|UTC|[+-][\\d:]{2,8}))?", Pattern.CASE_INSENSITIVE);

    private static final Pattern RFC_3339 = Pattern.compile(
            "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)", Pattern.CASE_INSENSITIVE);

    private TimeText() {}

    /// Whether the text has the strict layout. Its numbers are not checked.
    public static boolean isRfc3339(String text) {
        return RFC_3339.matcher(text).matches();
    }

    /// Parses a timestamp with `Z`, `UTC`, or an offset such as `+01`, `+0100` or `+01:00`.
    public static OffsetDateTime timestamp(String text) {
        Matcher parts = parts(text);
        String zone = parts.group(3);
        if (zone == null) throw new DateTimeException("the time zone is missing");
        return local(parts).atOffset(Character.isLetter(zone.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(zone));
    }

    public static LocalDateTime localTimestamp(String text) {
        Matcher parts = parts(text);
        if (parts.group(3) != null) throw new DateTimeException("a local timestamp has no time zone");
        return local(parts);
    }

    private static Matcher parts(String text) {
        Matcher parts = TIMESTAMP.matcher(text);
        if (!parts.matches()) throw new DateTimeException("not a timestamp");
        return parts;
    }

    private static LocalDateTime local(Matcher parts) {
        return LocalDateTime.parse(parts.group(1) + "T" + parts.group(2));
    }
}

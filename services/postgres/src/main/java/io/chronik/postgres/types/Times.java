package io.chronik.postgres.types;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.Replies.Fields;
import io.chronik.postgres.wire.SqlState;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts the engine's text of dates, times and intervals to PostgreSQL's formats and back. The binary formats
/// count days or microseconds from 2000-01-01, and their largest and smallest values stand for infinity.
final class Times {
    private static final LocalDate EPOCH = LocalDate.of(2000, 1, 1);
    private static final long DAY_MICROS = 86_400_000_000L;
    private static final String BC = " (BC)";
    private static final Pattern MOMENT =
            Pattern.compile("(\\d+)-(\\d\\d)-(\\d\\d)( \\(BC\\))?(?: ([\\d:.]+)([+-][\\d:]+)?)?");
    private static final Pattern INTERVAL_PART = Pattern.compile("(-?\\d+) (year|month|day)s?|(-?)(\\d+:[\\d:.]+)");

    private Times() {}

    /// PostgreSQL writes the era last. Nanoseconds stay, though PostgreSQL has none.
    static String momentText(String text) {
        return text.contains(BC) ? text.replace(BC, "") + " BC" : text;
    }

    static String intervalText(String text) {
        String parts = text.replace("month", "mon").replaceAll("-1 (year|mon|day)\\b", "$0s");
        // After a negative part, a positive one carries its sign.
        return parts.replaceAll("(-\\d+ [a-z]+ )(?=\\d)", "$1+");
    }

    static int days(String text) {
        if (text.endsWith("infinity")) return text.startsWith("-") ? Integer.MIN_VALUE : Integer.MAX_VALUE;
        return Math.toIntExact(days(moment(text)));
    }

    static long micros(String text) {
        if (text.endsWith("infinity")) return text.startsWith("-") ? Long.MIN_VALUE : Long.MAX_VALUE;
        Matcher moment = moment(text);
        long time = moment.group(5) == null ? 0 : clockMicros(moment.group(5));
        long offsetSeconds =
                moment.group(6) == null ? 0 : ZoneOffset.of(moment.group(6)).getTotalSeconds();
        return Math.addExact(Math.multiplyExact(days(moment), DAY_MICROS), time - offsetSeconds * 1_000_000);
    }

    /// `hours:minutes:seconds`, with any number of hours.
    static long clockMicros(String text) {
        String[] parts = text.split(":", -1);
        long minutes = Long.parseLong(parts[0]) * 60 + Long.parseLong(parts[1]);
        BigDecimal micros = new BigDecimal(parts[2]).movePointRight(6);
        if (micros.stripTrailingZeros().scale() > 0)
            throw new PgError(
                    SqlState.DATA_EXCEPTION,
                    "a time has nanoseconds, which PostgreSQL's binary format cannot hold; cast it to text to keep"
                            + " them, or to timestamp, timestamptz or time to drop them");
        return minutes * 60_000_000 + micros.longValue();
    }

    /// `microseconds int64 | days int32 | months int32`
    static byte[] interval(String text) {
        long micros = 0;
        int days = 0;
        int months = 0;
        for (Matcher part = INTERVAL_PART.matcher(text); part.find(); ) {
            if (part.group(2) == null) micros = (part.group(3).isEmpty() ? 1 : -1) * clockMicros(part.group(4));
            else if (part.group(2).equals("day")) days = Integer.parseInt(part.group(1));
            else months += Integer.parseInt(part.group(1)) * (part.group(2).equals("year") ? 12 : 1);
        }
        return new Fields().int64(micros).int32(days).int32(months).toBytes();
    }

    static String dateOf(int days) {
        if (days == Integer.MAX_VALUE || days == Integer.MIN_VALUE) return days > 0 ? "infinity" : "-infinity";
        LocalDate date = EPOCH.plusDays(days);
        int year = date.getYear();
        return String.format(
                Locale.ROOT,
                "%04d-%02d-%02d%s",
                year > 0 ? year : 1 - year,
                date.getMonthValue(),
                date.getDayOfMonth(),
                year > 0 ? "" : BC);
    }

    static String timestampOf(long micros, String offset) {
        if (micros == Long.MAX_VALUE || micros == Long.MIN_VALUE) return micros > 0 ? "infinity" : "-infinity";
        return dateOf((int) Math.floorDiv(micros, DAY_MICROS)) + " " + timeOf(Math.floorMod(micros, DAY_MICROS))
                + offset;
    }

    static String timeOf(long micros) {
        if (micros < 0 || micros > DAY_MICROS) throw new IllegalArgumentException("not a time of day");
        long seconds = micros / 1_000_000;
        return String.format(
                Locale.ROOT,
                "%02d:%02d:%02d.%06d",
                seconds / 3600,
                seconds / 60 % 60,
                seconds % 60,
                micros % 1_000_000);
    }

    static String intervalOf(ByteBuffer in) {
        long micros = in.getLong();
        int days = in.getInt();
        return in.getInt() + " months " + days + " days " + micros + " microseconds";
    }

    private static Matcher moment(String text) {
        Matcher moment = MOMENT.matcher(text);
        if (!moment.matches()) throw new IllegalArgumentException("not a date");
        return moment;
    }

    private static long days(Matcher moment) {
        int year = Integer.parseInt(moment.group(1));
        LocalDate date = LocalDate.of(
                moment.group(4) == null ? year : 1 - year,
                Integer.parseInt(moment.group(2)),
                Integer.parseInt(moment.group(3)));
        return date.toEpochDay() - EPOCH.toEpochDay();
    }
}

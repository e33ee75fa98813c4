package io.chronik.search.mapping;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Optional;

/// Recognizes the strings that are indexed as dates: `2026-12-27`, optionally with `T14:05` or ` 14:05`, seconds, a
/// fraction and an offset. Without an offset, the time is in UTC.
public final class IsoDates {
    private static final int DATE_CHARS = 10;
    private static final int MAX_CHARS = 35;

    private IsoDates() {}

    public static Optional<Instant> parse(String text) {
        int length = text.length();
        if (length < DATE_CHARS || length > MAX_CHARS || text.charAt(4) != '-' || text.charAt(7) != '-')
            return Optional.empty();
        int year = digits(text, 0, 4);
        int month = digits(text, 5, 2);
        int day = digits(text, 8, 2);
        if (year < 0 || month < 0 || day < 0) return Optional.empty();
        try {
            long daySeconds = LocalDate.of(year, month, day).toEpochDay() * 86_400;
            return length == DATE_CHARS ? Optional.of(Instant.ofEpochSecond(daySeconds)) : withTime(text, daySeconds);
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /// Whether [FieldKind#NANOS] can hold the time, as it can from 1678 to 2261. Others are truncated to milliseconds.
    public static boolean fitsNanos(Instant time) {
        return Math.abs(time.getEpochSecond()) < Long.MAX_VALUE / 1_000_000_000;
    }

    private static Optional<Instant> withTime(String text, long daySeconds) {
        if ((text.charAt(10) != 'T' && text.charAt(10) != ' ') || !text.startsWith(":", 13)) return Optional.empty();
        boolean hasSeconds = text.startsWith(":", 16);
        int seconds = LocalTime.of(digits(text, 11, 2), digits(text, 14, 2), hasSeconds ? digits(text, 17, 2) : 0)
                .toSecondOfDay();
        int at = hasSeconds ? 19 : 16;
        long nanos = 0;
        if (hasSeconds && text.startsWith(".", at) && digits(text, at + 1, 1) >= 0) {
            for (long weight = 100_000_000; digits(text, ++at, 1) >= 0; weight /= 10)
                nanos += weight * digits(text, at, 1);
        }
        if (at < text.length()) seconds -= ZoneOffset.of(text.substring(at)).getTotalSeconds();
        return Optional.of(Instant.ofEpochSecond(daySeconds + seconds, nanos));
    }

    /// -1 unless all are digits.
    private static int digits(String text, int start, int count) {
        if (start + count > text.length()) return -1;
        int value = 0;
        for (int i = start; i < start + count; i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9) return -1;
            value = value * 10 + digit;
        }
        return value;
    }
}

package io.chronik.sql.table.json;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.Year;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;

/// Reads `2026-01-31`, optionally followed by `T` or a space, `13:45:00`, up to nine fractional digits, and `Z` or an
/// offset. `infinity` and `-infinity` are dates. Not thread-safe.
public final class IsoTime {
    public static final long MICROS_PER_DAY = 86_400_000_000L;

    private static final int DATE_BYTES = 10;
    private static final int CLOCK_BYTES = 8;

    /// Each form can hold the values of those before it.
    public enum Form {
        DATE,
        LOCAL_TIMESTAMP,
        TIMESTAMP,
        /// Other text.
        NONE
    }

    private static final byte[] INFINITY = "infinity".getBytes(StandardCharsets.US_ASCII);
    private static final long MAX_NANO_MICROS = Long.MAX_VALUE / 1_000 - MICROS_PER_DAY;

    private long micros;
    private int nanos;

    /// Whether the text that was last read has digits beyond microseconds.
    public boolean hasNanos() {
        return nanos != 0;
    }

    /// Whether 64 bits of nanoseconds can hold it.
    public boolean isInNanoRange() {
        return isInfinite() || Math.abs(micros) < MAX_NANO_MICROS;
    }

    /// Whether the time is infinite; [#micros] are then the highest long, or its negation.
    public boolean isInfinite() {
        return Math.abs(micros) == Long.MAX_VALUE;
    }

    public Instant instant() {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).plusNanos(nanos);
    }

    /// Reads a time of day from `00:00:00` to `24:00:00`, and returns whether the text is one.
    public boolean readTimeOfDay(byte[] in, int start, int end) {
        micros = 0;
        nanos = 0;
        return readClock(in, start, end, 24) == end && micros * 1_000 + nanos <= MICROS_PER_DAY * 1_000;
    }

    /// The microseconds since the epoch, for the text that was last read. Without an offset, the text is taken as UTC.
    public long micros() {
        return micros;
    }

    public Form read(byte[] in, int start, int end) {
        nanos = 0;
        if (end - start < DATE_BYTES) return readInfinity(in, start, end);
        if (in[start + 4] != '-' || in[start + 7] != '-') return Form.NONE;
        int century = pair(in, start, 99);
        int yearOfCentury = pair(in, start + 2, 99);
        int month = pair(in, start + 5, 12);
        int day = pair(in, start + 8, 31);
        if (century < 0 || yearOfCentury < 0 || month < 1 || day < 1) return Form.NONE;
        int year = century * 100 + yearOfCentury;
        if (day > 28 && day > Month.of(month).length(Year.isLeap(year))) return Form.NONE;
        micros = LocalDate.of(year, month, day).toEpochDay() * MICROS_PER_DAY;
        return end - start == DATE_BYTES ? Form.DATE : readTime(in, start, end);
    }

    private Form readInfinity(byte[] in, int start, int end) {
        boolean isNegative = start < end && in[start] == '-';
        micros = isNegative ? -Long.MAX_VALUE : Long.MAX_VALUE;
        return Arrays.equals(in, isNegative ? start + 1 : start, end, INFINITY, 0, INFINITY.length)
                ? Form.DATE
                : Form.NONE;
    }

    private Form readTime(byte[] in, int start, int end) {
        if (in[start + DATE_BYTES] != 'T' && in[start + DATE_BYTES] != ' ') return Form.NONE;
        int at = readClock(in, start + DATE_BYTES + 1, end, 23);
        if (at < 0) return Form.NONE;
        return at == end ? Form.LOCAL_TIMESTAMP : readOffset(in, at, end);
    }

    /// Adds the time of day, and returns the position after it, or -1.
    private int readClock(byte[] in, int start, int end, int lastHour) {
        if (end - start < CLOCK_BYTES || in[start + 2] != ':' || in[start + 5] != ':') return -1;
        int hour = pair(in, start, lastHour);
        int minute = pair(in, start + 3, 59);
        int second = pair(in, start + 6, 59);
        if (hour < 0 || minute < 0 || second < 0) return -1;
        micros += ((hour * 60L + minute) * 60 + second) * 1_000_000;
        int at = start + CLOCK_BYTES;
        if (at == end || in[at] != '.') return at;
        int first = ++at;
        int fraction = 0;
        for (int unit = 100_000_000; at < end && isDigit(in[at]); unit /= 10) fraction += unit * (in[at++] - '0');
        micros += fraction / 1_000;
        nanos = fraction % 1_000;
        return at == first || at - first > 9 ? -1 : at;
    }

    private Form readOffset(byte[] in, int at, int end) {
        int length = end - at;
        if (length == 1 && in[at] == 'Z') return Form.TIMESTAMP;
        boolean hasMinutes = length == 5 || (length == 6 && in[at + 3] == ':');
        if ((in[at] != '+' && in[at] != '-') || (length != 3 && !hasMinutes)) return Form.NONE;
        int hours = pair(in, at + 1, 18);
        int minutes = hasMinutes ? pair(in, end - 2, 59) : 0;
        if (hours < 0 || minutes < 0) return Form.NONE;
        micros += (in[at] == '-' ? 1 : -1) * (hours * 60L + minutes) * 60_000_000;
        return Form.TIMESTAMP;
    }

    /// Two digits, or -1.
    private static int pair(byte[] in, int at, int highest) {
        int value = (in[at] - '0') * 10 + (in[at + 1] - '0');
        return isDigit(in[at]) && isDigit(in[at + 1]) && value <= highest ? value : -1;
    }

    private static boolean isDigit(byte b) {
        return b >= '0' && b <= '9';
    }
}

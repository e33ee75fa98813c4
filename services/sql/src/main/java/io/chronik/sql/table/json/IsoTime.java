package io.chronik.sql.table.json;

import java.time.LocalDate;
import java.time.Month;
import java.time.Year;

/// Reads `2026-01-31`, optionally followed by `T` or a space, `13:45:00`, up to nine fractional digits, and `Z` or an
/// offset. Not thread-safe.
public final class IsoTime {
    public static final long MICROS_PER_DAY = 86_400_000_000L;

    private static final int DATE_BYTES = 10;
    private static final int DATE_TIME_BYTES = 19;

    /// Each form can hold the values of those before it.
    public enum Form {
        DATE,
        LOCAL_TIMESTAMP,
        TIMESTAMP,
        /// Other text.
        NONE
    }

    private long micros;

    /// Since the epoch, for the text that was last read. Without an offset, the text is taken as UTC.
    public long micros() {
        return micros;
    }

    public Form read(byte[] in, int start, int end) {
        if (end - start < DATE_BYTES || in[start + 4] != '-' || in[start + 7] != '-') return Form.NONE;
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

    private Form readTime(byte[] in, int start, int end) {
        if (end - start < DATE_TIME_BYTES || in[start + 13] != ':' || in[start + 16] != ':') return Form.NONE;
        if (in[start + DATE_BYTES] != 'T' && in[start + DATE_BYTES] != ' ') return Form.NONE;
        int hour = pair(in, start + 11, 23);
        int minute = pair(in, start + 14, 59);
        int second = pair(in, start + 17, 59);
        if (hour < 0 || minute < 0 || second < 0) return Form.NONE;
        micros += ((hour * 60L + minute) * 60 + second) * 1_000_000;
        int at = start + DATE_TIME_BYTES;
        if (at < end && in[at] == '.') {
            int first = ++at;
            for (long unit = 100_000; at < end && isDigit(in[at]); unit /= 10) micros += unit * (in[at++] - '0');
            if (at == first || at - first > 9) return Form.NONE;
        }
        return at == end ? Form.LOCAL_TIMESTAMP : readOffset(in, at, end);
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

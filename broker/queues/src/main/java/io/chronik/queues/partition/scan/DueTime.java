package io.chronik.queues.partition.scan;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/// Reads the due time in a record header. It has one of three forms:
/// - milliseconds since the epoch as decimal text, such as `1798345800000`;
/// - the same as a big-endian long of 8 bytes;
/// - an ISO 8601 date and time with an offset, such as `2026-12-27T04:30:00Z`.
///
/// [DueForms] says whether their common variants are read too.
///
/// A result is a time in milliseconds, or one of the negative constants.
public final class DueTime {
    /// The record has no due time.
    public static final long NONE = -1;

    public static final long MALFORMED = -2;

    /// The time lies further after the record's timestamp than the longest delay.
    public static final long TOO_DISTANT = -3;

    /// The year 2200. A later time is a mistake, such as microseconds, even where retention is unlimited.
    static final long LATEST_MS = 7_258_118_400_000L;

    /// As seconds, this is the year 2001, and as milliseconds January 1970.
    private static final long EARLIEST_SECONDS = 1_000_000_000;

    private static final int MAX_TEXT_BYTES = 64;
    private static final int MAX_COMMON_TEXT_BYTES = 96;

    private DueTime() {}

    /// The due time in the last header called `name`, in any notation and with any delay.
    public static long of(Header[] headers, String name) {
        return of(headers, name, DueForms.COMMON_AND_SECONDS);
    }

    public static long of(Header[] headers, String name, DueForms forms) {
        byte[] value = null;
        for (Header header : headers) if (header.key().equals(name)) value = header.value();
        return limit(inMillis(parse(value == null ? null : ByteBuffer.wrap(value), forms), forms), -1, -1);
    }

    static boolean looksLikeSeconds(long parsed) {
        return parsed >= EARLIEST_SECONDS && parsed <= LATEST_MS / 1_000;
    }

    /// Settles the unit of a result of [#parse].
    static long inMillis(long parsed, DueForms forms) {
        if (!looksLikeSeconds(parsed)) return parsed;
        return switch (forms) {
            case STRICT -> parsed;
            case COMMON -> MALFORMED;
            case COMMON_AND_SECONDS -> parsed * 1_000;
        };
    }

    /// Does not change the position of `header`. A header without a value is like none.
    static long parse(@Nullable ByteBuffer header, DueForms forms) {
        if (header == null) return NONE;
        int from = header.position();
        int end = header.limit();
        if (end - from > (forms == DueForms.STRICT ? MAX_TEXT_BYTES : MAX_COMMON_TEXT_BYTES)) return MALFORMED;
        // No text starts with a zero byte, and every plausible long does.
        if (end - from == Long.BYTES && header.get(from) == 0) return header.getLong(from);
        while (from < end && isSpace(header.get(from))) from++;
        while (from < end && isSpace(header.get(end - 1))) end--;
        if (from == end) return MALFORMED;
        long dueMs = 0;
        for (int at = from; at < end; at++) {
            int digit = header.get(at) - '0';
            if (digit < 0 || digit > 9) return parseText(header, from, end, forms);
            dueMs = dueMs > (Long.MAX_VALUE - digit) / 10 ? Long.MAX_VALUE : dueMs * 10 + digit;
        }
        return dueMs;
    }

    /// Returns `dueMs`, or [#TOO_DISTANT].
    ///
    /// @param timestampMs of the record; negative if it has none
    /// @param maxDelayMs negative if unlimited
    public static long limit(long dueMs, long timestampMs, long maxDelayMs) {
        if (dueMs < 0) return dueMs;
        boolean beyondRetention = timestampMs >= 0 && maxDelayMs >= 0 && dueMs - timestampMs > maxDelayMs;
        return beyondRetention || dueMs > LATEST_MS ? TOO_DISTANT : dueMs;
    }

    private static boolean isSpace(byte b) {
        return b == ' ' || b == '\t' || b == '\r' || b == '\n';
    }

    private static long parseText(ByteBuffer header, int from, int end, DueForms forms) {
        String text = ISO_8859_1.decode(header.slice(from, end - from)).toString();
        return forms == DueForms.STRICT ? DueText.parseIso(text) : DueText.parse(text);
    }
}

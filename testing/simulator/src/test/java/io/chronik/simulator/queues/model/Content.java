package io.chronik.simulator.queues.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.Record;
import org.jspecify.annotations.Nullable;

/// What a producer has put into a record, all of it text.
public record Content(@Nullable String key, @Nullable String value, long timestampMs, Map<String, String> headers) {
    public static final String DUE_HEADER = "chronik.due";

    static final long NOT_DELAYED = -1;
    static final long INVALID_DUE_TIME = -2;

    public static Content of(Record record) {
        Map<String, String> headers = new TreeMap<>();
        for (Header header : record.headers()) headers.put(header.key(), new String(header.value(), UTF_8));
        return new Content(text(record.key()), text(record.value()), record.timestamp(), headers);
    }

    private static @Nullable String text(@Nullable ByteBuffer bytes) {
        return bytes == null ? null : UTF_8.decode(bytes).toString();
    }

    /// A time, [#NOT_DELAYED] or [#INVALID_DUE_TIME]. The valid times of a simulation have at most six digits.
    long dueMs() {
        String due = headers.get(DUE_HEADER);
        if (due == null) return NOT_DELAYED;
        boolean valid = !due.isEmpty() && due.length() <= 6 && due.chars().allMatch(Character::isDigit);
        return valid ? Long.parseLong(due) : INVALID_DUE_TIME;
    }

    boolean isCopiedIn(Content letter) {
        return equals(new Content(letter.key, letter.value, letter.timestampMs, headers))
                && letter.headers.entrySet().containsAll(headers.entrySet());
    }
}

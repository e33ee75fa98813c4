package io.chronik.sql.table.columns;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Decimal;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.sql.table.json.BinaryText;
import io.chronik.sql.table.json.IsoTime;
import io.chronik.sql.table.json.JsonNumbers;
import io.chronik.sql.table.json.JsonStrings;
import io.chronik.sql.table.json.TextBuffer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/// Converts valid JSON values other than `null` to scalar types, exactly or not at all. Not thread-safe.
public final class ScalarConverter {
    private final IsoTime time = new IsoTime();
    private long longValue;
    private double doubleValue;
    private byte[] text = {};

    /// The last result for the transports BIGINT and BOOLEAN.
    public long longValue() {
        return longValue;
    }

    public double doubleValue() {
        return doubleValue;
    }

    /// The last result for the transport VARCHAR.
    public byte[] text() {
        return text;
    }

    /// Returns false if the value needs a wider type.
    public boolean convert(DataType type, byte[] in, int start, int end) {
        // The most common values stay out of the large method, which the JIT compiler does not inline.
        if (type == Scalar.STRING && in[start] == '"') return text(JsonStrings.unquote(in, start, end));
        if (type == Scalar.LONG) {
            longValue = JsonNumbers.toSmallCount(in, start, end);
            if (longValue >= 0) return true;
        }
        return convertAny(type, in, start, end);
    }

    /// Whether the value is a time that fits its type but for its nanoseconds. [#longValue] then has the rest.
    public boolean convertWithoutNanos(DataType type, byte[] in, int start, int end) {
        if (in[start] != '"' || (type != Scalar.LOCAL_TIMESTAMP && type != Scalar.TIMESTAMP)) return false;
        IsoTime.Form form = type == Scalar.TIMESTAMP ? IsoTime.Form.TIMESTAMP : IsoTime.Form.LOCAL_TIMESTAMP;
        return isTime(form, in, start + 1, end - 1);
    }

    private boolean convertAny(DataType type, byte[] in, int start, int end) {
        boolean isString = in[start] == '"';
        int from = isString ? start + 1 : start;
        int to = isString ? end - 1 : end;
        if (type instanceof Decimal decimal)
            return JsonNumbers.isNumber(in, start, end) && toDecimal(decimal, in, from, to);
        Scalar scalar = (Scalar) type;
        return switch (scalar) {
            case UNKNOWN, NUMBER, STRING -> false;
            case MIXED ->
                in[start] != '{'
                        && in[start] != '['
                        && text(isString ? JsonStrings.unquote(in, start, end) : Arrays.copyOfRange(in, start, end));
            case ANY -> {
                TextBuffer json = new TextBuffer(end - start);
                JsonStrings.copyValue(in, start, end, json);
                yield text(json.toArray());
            }
            case BOOLEAN -> {
                longValue = in[start] == 't' ? 1 : 0;
                yield in[start] == 't' || in[start] == 'f';
            }
            case LONG -> JsonNumbers.isNumber(in, start, end) && toLong(in, from, to);
            case DOUBLE -> JsonNumbers.isNumber(in, start, end) && toDouble(in, from, to);
            case DATE -> isString && toDate(in, from, to);
            case LOCAL_TIMESTAMP -> isString && isTime(IsoTime.Form.LOCAL_TIMESTAMP, in, from, to) && !time.hasNanos();
            case TIMESTAMP -> isString && isTime(IsoTime.Form.TIMESTAMP, in, from, to) && !time.hasNanos();
            case NANO_LOCAL_TIMESTAMP -> isString && toNanos(IsoTime.Form.LOCAL_TIMESTAMP, in, from, to);
            case NANO_TIMESTAMP -> isString && toNanos(IsoTime.Form.TIMESTAMP, in, from, to);
            case TIME, NANO_TIME ->
                isString
                        && time.readTimeOfDay(in, from, to)
                        && (scalar == Scalar.NANO_TIME || !time.hasNanos())
                        && text(Arrays.copyOfRange(in, from, to));
            case LATIN1_BYTES, BASE64_BYTES ->
                isString && toBytes(scalar, new String(JsonStrings.unquote(in, start, end), StandardCharsets.UTF_8));
        };
    }

    private boolean toLong(byte[] in, int start, int end) {
        if (!JsonNumbers.isLong(in, start, end)) return false;
        longValue = JsonNumbers.toLong(in, start, end);
        return true;
    }

    private boolean toDouble(byte[] in, int start, int end) {
        doubleValue = JsonNumbers.toDouble(in, start, end);
        return JsonNumbers.isDouble(in, start, end);
    }

    private boolean toDecimal(Decimal type, byte[] in, int start, int end) {
        BigDecimal number = JsonNumbers.toDecimal(in, start, end);
        return number != null
                && number.scale() <= type.scale()
                && JsonNumbers.integerDigits(number) <= type.precision() - type.scale()
                && text(number.toPlainString().getBytes(StandardCharsets.US_ASCII));
    }

    private boolean isTime(IsoTime.Form widest, byte[] in, int start, int end) {
        boolean fits = time.read(in, start, end).compareTo(widest) <= 0;
        longValue = time.micros();
        return fits;
    }

    private boolean toDate(byte[] in, int start, int end) {
        boolean fits = isTime(IsoTime.Form.DATE, in, start, end);
        longValue = time.isInfinite()
                ? Long.signum(longValue) * (long) Integer.MAX_VALUE
                : longValue / IsoTime.MICROS_PER_DAY;
        return fits;
    }

    /// Converts to UTC, because DuckDB would read a time without an offset in the query's zone.
    private boolean toNanos(IsoTime.Form widest, byte[] in, int start, int end) {
        return isTime(widest, in, start, end)
                && time.isInNanoRange()
                && text(
                        time.isInfinite()
                                ? Arrays.copyOfRange(in, start, end)
                                : time.instant().toString().getBytes(StandardCharsets.US_ASCII));
    }

    private boolean toBytes(Scalar type, String string) {
        if (string.chars().anyMatch(c -> c > 0xFF)) return false;
        try {
            byte[] bytes = type == Scalar.BASE64_BYTES
                    ? Base64.getDecoder().decode(string)
                    : string.getBytes(StandardCharsets.ISO_8859_1);
            return text(BinaryText.escaped(bytes, 0, bytes.length));
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private boolean text(byte[] result) {
        text = result;
        return true;
    }
}

package io.chronik.sql.table.columns;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Decimal;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.sql.table.json.BinaryText;
import io.chronik.sql.table.json.IsoTime;
import io.chronik.sql.table.json.JsonNumbers;
import io.chronik.sql.table.json.JsonScanner;
import io.chronik.sql.table.json.JsonStrings;
import io.chronik.sql.table.json.TextBuffer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;

/// Converts valid JSON values other than `null` to scalar types. Not thread-safe.
public final class ScalarConverter {
    /// Longer numbers take more than linear time to convert.
    private static final int MAX_DECIMAL_BYTES = 1_000;

    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    public enum Fit {
        FITS,
        /// It would fit if the type were wider, as 1.5 for an integer.
        TOO_WIDE,
        MISMATCH
    }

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

    public Fit convert(DataType type, byte[] in, int start, int end) {
        boolean isString = in[start] == '"';
        if (type instanceof Decimal decimal) return toDecimal(decimal, in, start, end);
        return switch ((Scalar) type) {
            case UNKNOWN, STRING ->
                text(isString ? JsonStrings.unquote(in, start, end) : Arrays.copyOfRange(in, start, end));
            case ANY -> {
                TextBuffer json = new TextBuffer(end - start);
                JsonStrings.copyValue(in, start, end, json);
                yield text(json.toArray());
            }
            case BOOLEAN -> {
                longValue = in[start] == 't' ? 1 : 0;
                yield in[start] == 't' || in[start] == 'f' ? Fit.FITS : Fit.MISMATCH;
            }
            case LONG -> toLong(in, start, end);
            case DOUBLE, NUMBER -> toDouble(in, start, end);
            case DATE -> toTime(IsoTime.Form.DATE, in, start, end);
            case LOCAL_TIMESTAMP -> toTime(IsoTime.Form.LOCAL_TIMESTAMP, in, start, end);
            case TIMESTAMP -> toTime(IsoTime.Form.TIMESTAMP, in, start, end);
            case TIME, LATIN1_BYTES, BASE64_BYTES ->
                isString
                        ? decode(type, new String(JsonStrings.unquote(in, start, end), StandardCharsets.UTF_8))
                        : Fit.MISMATCH;
        };
    }

    /// Protobuf's JSON and many producers write numbers as strings.
    private static boolean isNumber(byte[] in, int start, int end) {
        if (in[start] == '"') return JsonScanner.number(in, start + 1, end - 1) == end - 1;
        return in[start] <= '9';
    }

    private Fit toLong(byte[] in, int start, int end) {
        if (!isNumber(in, start, end)) return Fit.MISMATCH;
        int quote = in[start] == '"' ? 1 : 0;
        if (!JsonNumbers.isLong(in, start + quote, end - quote)) return quote == 0 ? Fit.TOO_WIDE : Fit.MISMATCH;
        longValue = JsonNumbers.toLong(in, start + quote, end - quote);
        return Fit.FITS;
    }

    private Fit toDouble(byte[] in, int start, int end) {
        int quote = in[start] == '"' ? 1 : 0;
        if (isNumber(in, start, end)) {
            doubleValue = JsonNumbers.toDouble(in, start + quote, end - quote);
            return Double.isFinite(doubleValue) ? Fit.FITS : Fit.MISMATCH;
        }
        String word = ascii(in, start + quote, end - quote);
        if (!NOT_FINITE.contains(word)) return Fit.MISMATCH;
        doubleValue = Double.parseDouble(word);
        return Fit.FITS;
    }

    private Fit toDecimal(Decimal type, byte[] in, int start, int end) {
        if (!isNumber(in, start, end)) return Fit.MISMATCH;
        int quote = in[start] == '"' ? 1 : 0;
        Fit otherwise = quote == 0 ? Fit.TOO_WIDE : Fit.MISMATCH;
        if (end - start > MAX_DECIMAL_BYTES) return otherwise;
        try {
            BigDecimal number = new BigDecimal(ascii(in, start + quote, end - quote)).stripTrailingZeros();
            long integerDigits = number.signum() == 0 ? 0 : (long) number.precision() - number.scale();
            if (number.scale() > type.scale() || integerDigits > type.precision() - type.scale()) return otherwise;
            return text(number.toPlainString().getBytes(StandardCharsets.US_ASCII));
        } catch (NumberFormatException | ArithmeticException exponentOutOfRange) {
            return otherwise;
        }
    }

    private Fit toTime(IsoTime.Form widest, byte[] in, int start, int end) {
        IsoTime.Form form = in[start] == '"' ? time.read(in, start + 1, end - 1) : IsoTime.Form.NONE;
        if (form == IsoTime.Form.NONE) return Fit.MISMATCH;
        longValue = widest == IsoTime.Form.DATE ? time.micros() / IsoTime.MICROS_PER_DAY : time.micros();
        return form.compareTo(widest) <= 0 ? Fit.FITS : Fit.TOO_WIDE;
    }

    private Fit decode(DataType type, String string) {
        try {
            if (type == Scalar.TIME)
                return text(DateTimeFormatter.ISO_LOCAL_TIME
                        .format(LocalTime.parse(string))
                        .getBytes(StandardCharsets.US_ASCII));
            if (string.chars().anyMatch(c -> c > 0xFF)) return Fit.MISMATCH;
            byte[] bytes = type == Scalar.BASE64_BYTES
                    ? Base64.getDecoder().decode(string)
                    : string.getBytes(StandardCharsets.ISO_8859_1);
            return text(BinaryText.escaped(bytes, 0, bytes.length));
        } catch (DateTimeException | IllegalArgumentException malformed) {
            return Fit.MISMATCH;
        }
    }

    private Fit text(byte[] result) {
        text = result;
        return Fit.FITS;
    }

    private static String ascii(byte[] in, int start, int end) {
        return new String(in, start, end - start, StandardCharsets.ISO_8859_1);
    }
}

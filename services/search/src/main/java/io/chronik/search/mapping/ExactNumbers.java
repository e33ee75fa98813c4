package io.chronik.search.mapping;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import org.apache.lucene.util.BytesRef;

/// Chooses for each number the cheapest [FieldKind] that keeps all of its digits. A `double` stands for the shortest
/// decimal that rounds to it.
public final class ExactNumbers {
    /// A `double` has all integers up to this one.
    public static final long MAX_SAFE_INTEGER = 1L << 53;

    private static final int SAFE_DIGITS = 15;
    private static final int MAX_QUOTED_CHARS = 100;
    private static final Pattern JSON_NUMBER =
            Pattern.compile("-?(?:0|[1-9][0-9]*)(?:\\.[0-9]+)?(?:[eE][-+]?[0-9]{1,3})?");

    private ExactNumbers() {}

    /// Whether a string would be a number without its quotes. `007` would not.
    public static boolean isQuotedNumber(String text) {
        if (text.isEmpty() || text.length() > MAX_QUOTED_CHARS) return false;
        char last = text.charAt(text.length() - 1);
        char first = text.charAt(0);
        return last >= '0'
                && last <= '9'
                && first >= '-'
                && first <= '9'
                && JSON_NUMBER.matcher(text).matches();
    }

    /// Empty unless the text is `NaN`, `Infinity` or `-Infinity`.
    public static OptionalDouble nonFinite(String text) {
        return switch (text) {
            case "NaN", "Infinity", "-Infinity" -> OptionalDouble.of(Double.parseDouble(text));
            default -> OptionalDouble.empty();
        };
    }

    /// @param text a JSON number
    /// @return `LONG`, `DOUBLE` or `DECIMAL`
    static FieldKind kindOf(String text) {
        boolean hasExponent = text.indexOf('e') >= 0 || text.indexOf('E') >= 0;
        if (!hasExponent && text.indexOf('.') < 0)
            return text.length() < 19 || new BigInteger(text).bitLength() < Long.SIZE
                    ? FieldKind.LONG
                    : FieldKind.DECIMAL;
        if (!hasExponent && text.length() <= SAFE_DIGITS) return FieldKind.DOUBLE;
        double nearest = Double.parseDouble(text);
        if (Double.toString(nearest).equals(text)) return FieldKind.DOUBLE;
        try {
            return compare(nearest, new BigDecimal(text).stripTrailingZeros()) == 0
                    ? FieldKind.DOUBLE
                    : FieldKind.DECIMAL;
        } catch (NumberFormatException | ArithmeticException _) {
            // The exponent has more than 32 bits.
            return FieldKind.DOUBLE;
        }
    }

    /// Compares the decimal that `stored` stands for, which must not be NaN, with `number`.
    public static int compare(double stored, BigDecimal number) {
        return Double.isInfinite(stored)
                ? (int) Math.signum(stored)
                : BigDecimal.valueOf(stored).compareTo(number);
    }

    /// Bytes that have the order of the numbers.
    ///
    ///     sign int8 | exponent int64 | digits | 0
    ///
    /// All but the sign is inverted in a negative number.
    public static BytesRef sortable(BigDecimal number) {
        BigDecimal plain = number.stripTrailingZeros();
        byte[] digits = plain.unscaledValue().abs().toString().getBytes(StandardCharsets.US_ASCII);
        byte[] bytes = ByteBuffer.allocate(2 + Long.BYTES + digits.length)
                .put((byte) (plain.signum() + 1))
                .putLong(((long) digits.length - plain.scale()) ^ Long.MIN_VALUE)
                .put(digits)
                .array();
        for (int i = 1; plain.signum() < 0 && i < bytes.length; i++) bytes[i] = (byte) ~bytes[i];
        return new BytesRef(bytes);
    }
}

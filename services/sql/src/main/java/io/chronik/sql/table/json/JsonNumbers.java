package io.chronik.sql.table.json;

import com.fasterxml.jackson.core.io.NumberInput;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Reads valid JSON numbers.
public final class JsonNumbers {
    private static final int SAFE_LONG_DIGITS = 18;
    private static final int EXACT_DOUBLE_DIGITS = 15;
    private static final int MAX_DOUBLE_DIGITS = 17;
    private static final long MAX_DOUBLE_INTEGER = 1L << 53;

    /// Longer numbers take more than linear time to convert.
    private static final int MAX_DECIMAL_BYTES = 1_000;

    private static final double[] POWERS_OF_TEN = {
        1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
    };

    private JsonNumbers() {}

    /// Whether the value is a number, with or without quotes.
    public static boolean isNumber(byte[] in, int start, int end) {
        if (in[start] == '"') return JsonScanner.anyNumber(in, start + 1, end - 1) == end - 1;
        return in[start] <= 'N';
    }

    public static boolean isFinite(byte[] in, int end) {
        return in[end - 1] <= '9';
    }

    /// Whether a double keeps every digit of the number. One with 17 digits may come back in a shorter notation.
    public static boolean isDouble(byte[] in, int start, int end) {
        if (isShort(in, start, end) || !isFinite(in, end)) return true;
        if (isInteger(in, start, end)) return isLong(in, start, end) && isDouble(toLong(in, start, end));
        BigDecimal exact = toDecimal(in, start, end);
        double nearest = parse(in, start, end);
        if (exact == null || Double.isInfinite(nearest)) return false;
        return exact.compareTo(BigDecimal.valueOf(nearest)) == 0
                || (exact.precision() <= MAX_DOUBLE_DIGITS
                        && exact.compareTo(new BigDecimal(nearest)
                                        .round(new MathContext(exact.precision(), RoundingMode.HALF_EVEN)))
                                == 0);
    }

    public static boolean isDouble(long integer) {
        return integer >= -MAX_DOUBLE_INTEGER && integer <= MAX_DOUBLE_INTEGER;
    }

    /// Whether the JSON text has a number with a point whose digits a double would change. Such a number is longer
    /// than the step, so most bytes are not read.
    public static boolean hasLongFraction(byte[] in, int start, int end) {
        for (int at = start; at < end; at += EXACT_DOUBLE_DIGITS) {
            int from = at;
            while (from >= start && isDigitOrPoint(in[from])) from--;
            if (from == at) continue;
            while (at + 1 < end && isDigitOrPoint(in[at + 1])) at++;
            if (from >= start && "-:,[ \t\r\n".indexOf(in[from]) < 0) continue;
            int to = JsonScanner.anyNumber(in, ++from, end);
            if (to > from && !isInteger(in, from, to) && !isDouble(in, from, to)) return true;
        }
        return false;
    }

    private static boolean isDigitOrPoint(byte b) {
        return b == '.' || (b >= '0' && b <= '9');
    }

    /// Whether the number has few digits and no exponent.
    public static boolean isShort(byte[] in, int start, int end) {
        if (end - start > EXACT_DOUBLE_DIGITS) return false;
        for (int at = start; at < end; at++) {
            if (in[at] > '9') return false;
        }
        return true;
    }

    /// The number without trailing zeros. Null if the number is not finite, or far too long for any type.
    public static @Nullable BigDecimal toDecimal(byte[] in, int start, int end) {
        if (end - start > MAX_DECIMAL_BYTES) return null;
        try {
            return new BigDecimal(new String(in, start, end - start, StandardCharsets.ISO_8859_1)).stripTrailingZeros();
        } catch (NumberFormatException | ArithmeticException outOfRange) {
            return null;
        }
    }

    /// The digits before the point, without leading zeros.
    public static long integerDigits(BigDecimal number) {
        return number.signum() == 0 ? 0 : Math.max(0, (long) number.precision() - number.scale());
    }

    /// Whether the number has neither a fraction nor an exponent.
    public static boolean isInteger(byte[] in, int start, int end) {
        for (int at = start + 1; at < end; at++) {
            if (in[at] < '0' || in[at] > '9') return false;
        }
        return true;
    }

    /// The value if it consists of at most 18 digits, otherwise -1.
    public static long toSmallCount(byte[] in, int start, int end) {
        if (end - start > SAFE_LONG_DIGITS) return -1;
        long value = 0;
        for (int at = start; at < end; at++) {
            int digit = in[at] - '0';
            if (digit < 0 || digit > 9) return -1;
            value = value * 10 + digit;
        }
        return value;
    }

    /// The value of [plain][MemberPositions#isPlain] digits. Each step joins neighbouring groups of them.
    public static long ofPlain(byte[] in, int start, int end) {
        long digits = JsonScanner.word(in, start) << (Long.SIZE - Byte.SIZE * (end - start));
        long pairs = ((digits & 0x0F0F0F0F0F0F0F0FL) * ((10 << 8) + 1)) >>> 8;
        long fours = ((pairs & 0x00FF00FF00FF00FFL) * ((100 << 16) + 1)) >>> 16;
        return ((fours & 0x0000FFFF0000FFFFL) * ((10_000L << 32) + 1)) >>> 32;
    }

    private static int digitCount(byte[] in, int start, int end) {
        return end - start - (in[start] == '-' ? 1 : 0);
    }

    public static boolean isLong(byte[] in, int start, int end) {
        if (!isInteger(in, start, end)) return false;
        int digits = digitCount(in, start, end);
        if (digits != SAFE_LONG_DIGITS + 1) return digits <= SAFE_LONG_DIGITS;
        // Nineteen digits are less than 2^64, so an overflow changes the sign.
        return (toLong(in, start, end) < 0) == (in[start] == '-');
    }

    /// The number must be [a long][#isLong].
    public static long toLong(byte[] in, int start, int end) {
        boolean isNegative = in[start] == '-';
        long value = 0;
        for (int at = isNegative ? start + 1 : start; at < end; at++) value = value * 10 + (in[at] - '0');
        return isNegative ? -value : value;
    }

    /// The nearest double.
    public static double toDouble(byte[] in, int start, int end) {
        if (end - start > EXACT_DOUBLE_DIGITS) return parse(in, start, end);
        boolean isNegative = in[start] == '-';
        long digits = 0;
        int scale = 0;
        for (int at = isNegative ? start + 1 : start; at < end; at++) {
            if (in[at] > '9') return parse(in, start, end);
            if (in[at] == '.') scale = end - at - 1;
            else digits = digits * 10 + (in[at] - '0');
        }
        // Both operands are exact, so the quotient is rounded correctly.
        double value = (double) digits / POWERS_OF_TEN[scale];
        return isNegative ? -value : value;
    }

    private static double parse(byte[] in, int start, int end) {
        return NumberInput.parseDouble(new String(in, start, end - start, StandardCharsets.ISO_8859_1), true);
    }
}

package io.chronik.postgres.types;

import io.chronik.postgres.wire.Replies.Fields;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// The binary format of `numeric`.
///
///     digit count int16 | weight int16 | sign int16 | scale int16 | digits int16...
///
/// The digits are in base 10,000, and the weight is the exponent of the first.
final class Numerics {
    private static final BigInteger BASE = BigInteger.valueOf(10_000);
    private static final int NEGATIVE = 0x4000;
    private static final int MAX_DIGITS = 1_000;

    private Numerics() {}

    static byte[] encode(BigDecimal value) {
        int scale = Math.max(value.scale(), 0);
        int fractionDigits = Math.ceilDiv(scale, 4);
        List<Integer> digits = new ArrayList<>();
        BigInteger left = value.abs().movePointRight(4 * fractionDigits).toBigInteger();
        for (; left.signum() > 0; left = left.divide(BASE))
            digits.add(left.mod(BASE).intValue());
        int weight = digits.isEmpty() ? 0 : digits.size() - fractionDigits - 1;
        while (!digits.isEmpty() && digits.getFirst() == 0) digits.removeFirst();
        Fields out = new Fields()
                .int16(digits.size())
                .int16(weight)
                .int16(value.signum() < 0 ? NEGATIVE : 0)
                .int16(scale);
        digits.reversed().forEach(out::int16);
        return out.toBytes();
    }

    static String decode(ByteBuffer in) {
        int count = in.getShort();
        int weight = in.getShort();
        int sign = in.getShort() & 0xffff;
        int scale = in.getShort();
        if (sign == 0xC000) return "NaN";
        if (sign == 0xD000 || sign == 0xF000) return sign == 0xD000 ? "Infinity" : "-Infinity";
        if ((sign & ~NEGATIVE) != 0
                || count < 0
                || scale < 0
                || 4 * Math.max(count, Math.abs(weight)) > MAX_DIGITS
                || scale > MAX_DIGITS) throw new IllegalArgumentException("out of range");
        BigInteger digits = BigInteger.ZERO;
        for (int i = 0; i < count; i++) {
            int digit = in.getShort();
            if (digit < 0 || digit > 9_999) throw new IllegalArgumentException("not a digit");
            digits = digits.multiply(BASE).add(BigInteger.valueOf(digit));
        }
        return new BigDecimal(sign == NEGATIVE ? digits.negate() : digits, 4 * (count - 1 - weight))
                .setScale(scale, RoundingMode.DOWN)
                .toPlainString();
    }
}

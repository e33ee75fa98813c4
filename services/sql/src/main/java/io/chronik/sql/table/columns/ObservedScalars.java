package io.chronik.sql.table.columns;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Decimal;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.sql.table.json.IsoTime;
import io.chronik.sql.table.json.JsonNumbers;
import java.math.BigDecimal;

/// What is known about the strings, numbers and booleans at one place, and the narrowest type that holds them all
/// exactly. Facts are only added, so their order does not matter. [ScalarConverter] accepts a value if, and only if, it
/// leaves that type as it is. Not thread-safe.
final class ObservedScalars {
    static final int MAX_DECIMAL_DIGITS = 38;
    private static final int LONG_DIGITS = 19;
    private static final int TOO_MANY_DIGITS = 1_000;

    private static final int BOOLEAN = 1;
    private static final int NUMBER = 1 << 1;
    private static final int QUOTED_NUMBER = 1 << 2;
    private static final int TEXT = 1 << 3;
    private static final int DATE = 1 << 4;
    private static final int LOCAL_TIMESTAMP = 1 << 5;
    private static final int TIMESTAMP = 1 << 6;
    private static final int TIME = 1 << 7;
    private static final int LATIN1 = 1 << 8;
    private static final int BASE64 = 1 << 9;
    private static final int DATES = DATE | LOCAL_TIMESTAMP | TIMESTAMP;
    private static final int KINDS = (1 << 10) - 1;

    private static final int FRACTION = 1 << 10;
    private static final int BEYOND_LONG = 1 << 11;
    private static final int BEYOND_DOUBLE = 1 << 12;
    private static final int DECLARED_EXACT = 1 << 13;
    private static final int DECLARED_DECIMAL = 1 << 14;
    private static final int NANOS = 1 << 15;
    private static final int BEYOND_NANO_RANGE = 1 << 16;

    private int facts;
    private int integerDigits;
    private int scale;
    private int declaredIntegerDigits;
    private int declaredScale;

    boolean isEmpty() {
        return facts == 0;
    }

    void declare(Scalar type) {
        facts |= switch (type) {
            case UNKNOWN, ANY -> 0;
            case BOOLEAN -> BOOLEAN;
            case LONG -> NUMBER;
            case NUMBER -> NUMBER | DECLARED_EXACT;
            case DOUBLE -> NUMBER | FRACTION;
            case STRING -> TEXT;
            case MIXED -> TEXT | NUMBER;
            case LATIN1_BYTES -> LATIN1;
            case BASE64_BYTES -> BASE64;
            case DATE -> DATE;
            case TIME -> TIME;
            case LOCAL_TIMESTAMP -> LOCAL_TIMESTAMP;
            case TIMESTAMP -> TIMESTAMP;
            case NANO_TIME -> TIME | NANOS;
            case NANO_LOCAL_TIMESTAMP -> LOCAL_TIMESTAMP | NANOS;
            case NANO_TIMESTAMP -> TIMESTAMP | NANOS;
        };
        if (type == Scalar.LONG) declaredIntegerDigits = Math.max(declaredIntegerDigits, LONG_DIGITS);
    }

    void declare(Decimal type) {
        facts |= NUMBER | DECLARED_EXACT | DECLARED_DECIMAL;
        declaredIntegerDigits = max(declaredIntegerDigits, (long) type.precision() - type.scale());
        declaredScale = max(declaredScale, type.scale());
    }

    /// Adds a valid value other than `null`.
    void add(byte[] in, int start, int end, IsoTime time) {
        switch (in[start]) {
            case 't', 'f' -> facts |= BOOLEAN;
            case '"' -> addString(in, start, end, time);
            default -> {
                facts |= NUMBER;
                addNumber(in, start, end);
            }
        }
    }

    private void addString(byte[] in, int start, int end, IsoTime time) {
        if (has(TEXT | LATIN1 | BASE64)) return;
        if (has(TIME) && time.readTimeOfDay(in, start + 1, end - 1)) {
            if (time.hasNanos()) facts |= NANOS;
        } else if (JsonNumbers.isNumber(in, start, end)) {
            facts |= QUOTED_NUMBER;
            addNumber(in, start + 1, end - 1);
        } else {
            facts |= switch (time.read(in, start + 1, end - 1)) {
                case DATE -> DATE;
                case LOCAL_TIMESTAMP -> LOCAL_TIMESTAMP;
                case TIMESTAMP -> TIMESTAMP;
                case NONE -> TEXT;
            };
            if (time.hasNanos()) facts |= NANOS;
            if (!time.isInNanoRange()) facts |= BEYOND_NANO_RANGE;
        }
    }

    private void addNumber(byte[] in, int start, int end) {
        if (!JsonNumbers.isInteger(in, start, end)) facts |= FRACTION;
        else if (!JsonNumbers.isLong(in, start, end)) facts |= BEYOND_LONG;
        if (JsonNumbers.isShort(in, start, end)) {
            addShortDigits(in, in[start] == '-' ? start + 1 : start, end);
            return;
        }
        if (!has(BEYOND_DOUBLE) && !JsonNumbers.isDouble(in, start, end)) facts |= BEYOND_DOUBLE;
        BigDecimal number = JsonNumbers.toDecimal(in, start, end);
        integerDigits = max(integerDigits, number == null ? TOO_MANY_DIGITS : JsonNumbers.integerDigits(number));
        if (number != null) scale = max(scale, number.scale());
    }

    private void addShortDigits(byte[] in, int start, int end) {
        int point = start;
        while (point < end && in[point] != '.') point++;
        int last = end - 1;
        while (last > point && in[last] == '0') last--;
        if (in[start] != '0') integerDigits = Math.max(integerDigits, point - start);
        scale = Math.max(scale, last - point);
    }

    void addAll(ObservedScalars other) {
        facts |= other.facts;
        integerDigits = Math.max(integerDigits, other.integerDigits);
        scale = Math.max(scale, other.scale);
        declaredIntegerDigits = Math.max(declaredIntegerDigits, other.declaredIntegerDigits);
        declaredScale = Math.max(declaredScale, other.declaredScale);
    }

    /// @param spareScale the scale of a decimal whose schema gives none, if its values allow it
    DataType type(int spareScale) {
        if (isEmpty()) return Scalar.UNKNOWN;
        if (hasOnly(BOOLEAN)) return Scalar.BOOLEAN;
        if (has(NUMBER) && hasOnly(NUMBER | QUOTED_NUMBER)) return numberType(spareScale);
        if (has(NUMBER | BOOLEAN)) return Scalar.MIXED;
        if (hasOnly(LATIN1)) return Scalar.LATIN1_BYTES;
        if (hasOnly(BASE64)) return Scalar.BASE64_BYTES;
        if (hasOnly(TIME)) return has(NANOS) ? Scalar.NANO_TIME : Scalar.TIME;
        if (!hasOnly(DATES) || (has(NANOS) && has(BEYOND_NANO_RANGE))) return Scalar.STRING;
        if (has(TIMESTAMP)) return has(NANOS) ? Scalar.NANO_TIMESTAMP : Scalar.TIMESTAMP;
        if (has(LOCAL_TIMESTAMP)) return has(NANOS) ? Scalar.NANO_LOCAL_TIMESTAMP : Scalar.LOCAL_TIMESTAMP;
        return Scalar.DATE;
    }

    private DataType numberType(int spareScale) {
        if (!has(DECLARED_EXACT | FRACTION | BEYOND_LONG)) return Scalar.LONG;
        if (!has(DECLARED_EXACT | BEYOND_DOUBLE)) return Scalar.DOUBLE;
        int fullScale = Math.max(scale, declaredScale);
        if (!has(DECLARED_DECIMAL)
                && has(DECLARED_EXACT | FRACTION)
                && integerDigits + spareScale <= MAX_DECIMAL_DIGITS) fullScale = Math.max(fullScale, spareScale);
        int precision = Math.max(integerDigits, declaredIntegerDigits) + fullScale;
        if (has(DECLARED_DECIMAL) && precision <= MAX_DECIMAL_DIGITS)
            return new Decimal(Math.max(1, precision), fullScale);
        if (integerDigits + fullScale <= MAX_DECIMAL_DIGITS) return new Decimal(MAX_DECIMAL_DIGITS, fullScale);
        return integerDigits + scale <= MAX_DECIMAL_DIGITS ? new Decimal(MAX_DECIMAL_DIGITS, scale) : Scalar.MIXED;
    }

    private boolean has(int anyOf) {
        return (facts & anyOf) != 0;
    }

    private boolean hasOnly(int kinds) {
        return (facts & KINDS & ~kinds) == 0;
    }

    private static int max(int digits, long other) {
        return Math.clamp(other, digits, TOO_MANY_DIGITS);
    }
}

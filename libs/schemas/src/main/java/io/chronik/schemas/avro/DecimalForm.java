package io.chronik.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;

/// A `decimal`, written as a JSON number with all its digits. It is stored as the unscaled value in two's complement.
record DecimalForm(int precision, int scale) implements LogicalForm {
    /// Converting between binary and decimal takes more than linear time, so longer numbers stay bytes.
    static final int MAX_DIGITS = 900;

    private static final int MAX_BYTES = MAX_DIGITS * 2 / 5;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1," + MAX_DIGITS + "}(\\.\\d{1," + MAX_DIGITS + "})?");

    static boolean isPrintable(byte[] bytes) {
        return bytes.length > 0 && bytes.length <= MAX_BYTES;
    }

    /// Whether the value is a number, with or without quotes. Other strings are bytes, as in Avro's JSON encoding.
    static boolean matches(JsonNode value) {
        return value.isNumber()
                || (value.isTextual() && NUMBER.matcher(value.asText()).matches());
    }

    BigDecimal decode(byte[] bytes) {
        return new BigDecimal(new BigInteger(bytes), scale);
    }

    byte[] encode(JsonNode value) throws Mismatch {
        BigDecimal number = value.isNumber() ? value.decimalValue() : new BigDecimal(value.asText());
        if (number.signum() == 0) {
            return new byte[1];
        }
        int integerDigits = Math.min(precision, MAX_DIGITS) - scale;
        if ((long) number.precision() - number.scale() > integerDigits) {
            throw new Mismatch("the decimal has more than " + integerDigits + " digits before the point");
        }
        if (number.stripTrailingZeros().scale() > scale) {
            throw new Mismatch("the decimal has more than " + scale + " digits after the point");
        }
        return number.setScale(scale).unscaledValue().toByteArray();
    }
}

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
    private static final Pattern NUMBER =
            Pattern.compile("[+-]?\\d{1," + MAX_DIGITS + "}(\\.\\d{1," + MAX_DIGITS + "})?([eE][+-]?\\d{1,4})?");

    /// A control character that is not white space.
    private static final Pattern NEVER_TYPED = Pattern.compile("[\\x00-\\x08\\x0E-\\x1F]");

    private static final Pattern NUMBER_IN_CONTROLS = Pattern.compile("\\p{Cntrl}*+[\\d.,+ -]{3,}+\\p{Cntrl}*+");

    static boolean isPrintable(byte[] bytes) {
        return bytes.length > 0 && bytes.length <= MAX_BYTES;
    }

    /// Whether the value is a number, with or without quotes.
    static boolean matches(JsonNode value) {
        return value.isNumber()
                || (value.isTextual() && NUMBER.matcher(value.asText()).matches());
    }

    static BigDecimal number(JsonNode value) {
        return value.isNumber() ? value.decimalValue() : new BigDecimal(value.asText());
    }

    BigDecimal decode(byte[] bytes) {
        return new BigDecimal(new BigInteger(bytes), scale);
    }

    /// Avro's own JSON encoding writes a decimal as its bytes. Nearly any text is the bytes of some number, so it is
    /// only taken as such if no person could have meant it as text.
    byte[] encodeBytes(String text) throws AvroMismatch {
        if (!NEVER_TYPED.matcher(text).find()
                || NUMBER_IN_CONTROLS.matcher(text).matches()) {
            throw new AvroMismatch("expected a number such as 1234.5, with a decimal point and no other separators");
        }
        byte[] bytes = AvroScalars.latin1(text);
        if (isPrintable(bytes) && decode(bytes).precision() > precision) {
            throw new AvroMismatch("expected a number with at most " + precision + " digits");
        }
        return bytes;
    }

    byte[] encode(JsonNode value) throws AvroMismatch {
        BigDecimal number = number(value);
        if (number.signum() == 0) {
            return new byte[1];
        }
        int integerDigits = Math.min(precision, MAX_DIGITS) - scale;
        if ((long) number.precision() - number.scale() > integerDigits) {
            throw new AvroMismatch("the decimal has more than " + integerDigits + " digits before the point");
        }
        if (number.stripTrailingZeros().scale() > scale) {
            throw new AvroMismatch("the decimal has more than " + scale + " digits after the point");
        }
        return number.setScale(scale).unscaledValue().toByteArray();
    }
}

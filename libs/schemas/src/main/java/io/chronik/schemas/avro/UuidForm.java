package io.chronik.schemas.avro;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Pattern;

/// A `uuid` that is stored as 16 bytes.
record UuidForm() implements LogicalForm {
    private static final Pattern TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    static void require(String text) throws Mismatch {
        if (!TEXT.matcher(text).matches()) {
            throw new Mismatch("expected a UUID such as 123e4567-e89b-12d3-a456-426614174000");
        }
    }

    String decode(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new UUID(buffer.getLong(), buffer.getLong()).toString();
    }

    /// Also takes the 16 bytes of Avro's own JSON encoding, unless they read as text.
    byte[] encode(String text) throws Mismatch {
        if (text.length() == 16
                && text.chars().anyMatch(c -> Character.isISOControl(c) && !Character.isWhitespace(c))) {
            return JsonScalars.latin1(text);
        }
        require(text);
        return HexFormat.of().parseHex(text.replace("-", ""));
    }
}

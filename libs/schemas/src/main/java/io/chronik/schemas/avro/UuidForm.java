package io.chronik.schemas.avro;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Pattern;

/// A `uuid` that is stored as 16 bytes.
record UuidForm() implements LogicalForm {
    private static final Pattern TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    static boolean matches(String text) {
        return TEXT.matcher(text).matches();
    }

    String decode(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new UUID(buffer.getLong(), buffer.getLong()).toString();
    }

    byte[] encode(String text) {
        return HexFormat.of().parseHex(text.replace("-", ""));
    }
}

package io.chronik.schemas.json.scan;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.chronik.schemas.json.graph.JsonTreeReader;
import io.chronik.schemas.json.graph.ValueKind;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Reads the tokens of JSON in UTF-8 (RFC 8259). It fails at all that [JsonTreeReader] rejects, and also at a few rare
/// things that are valid: very long numbers and names, and names with escapes. One thread uses it.
final class PayloadScanner {
    private static final int MAX_NUMBER_BYTES = 64;
    private static final int MAX_EXPONENT_DIGITS = 2;
    private static final int MAX_NAME_BYTES = 1024;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final long HASH_FACTOR = 0x9e3779b97f4a7c15L;

    /// The text, and then a word of zeros. No token contains a zero, so no loop needs to look for the end.
    private final byte[] bytes;

    private int at;

    /// Where the last token began.
    private int start;

    private boolean hasEscapes;
    private boolean hasExponent;

    PayloadScanner(ByteBuffer json) {
        bytes = new byte[json.remaining() + Long.BYTES];
        json.get(json.position(), bytes, 0, json.remaining());
    }

    int position() {
        return at;
    }

    void seek(int position) {
        at = position;
    }

    /// Whether only whitespace is left.
    boolean isAtEnd() {
        peek();
        return at == bytes.length - Long.BYTES;
    }

    /// Reads `punctuation` if it comes next.
    boolean skip(char punctuation) {
        if (bytes[at] != punctuation && peek() != punctuation) return false;
        at++;
        return true;
    }

    /// Reads a scalar, or the opening bracket of an array or an object. Null on failure.
    @Nullable
    ValueKind value() {
        byte first = peek();
        start = at++;
        return switch (first) {
            case '"' -> restOfString() ? ValueKind.STRING : null;
            case '{' -> ValueKind.OBJECT;
            case '[' -> ValueKind.ARRAY;
            case 't' -> literal("true", ValueKind.BOOLEAN);
            case 'f' -> literal("false", ValueKind.BOOLEAN);
            case 'n' -> literal("null", ValueKind.NULL);
            default -> number(first == '-' ? at : start);
        };
    }

    /// Reads a property's name, without the colon.
    boolean name() {
        if (!skip('"')) return false;
        start = at - 1;
        return restOfString() && !hasEscapes && tokenBytes() <= MAX_NAME_BYTES;
    }

    /// The hash of the name that was just read.
    long nameHash() {
        return hash(bytes, start + 1, at - 1);
    }

    /// The [#nameHash()] of `name`, which is in UTF-8.
    static long hash(byte[] name) {
        return hash(Arrays.copyOf(name, name.length + Long.BYTES), 0, name.length);
    }

    boolean nameEquals(byte[] name) {
        return Arrays.equals(bytes, start + 1, at - 1, name, 0, name.length);
    }

    int tokenBytes() {
        return at - start;
    }

    /// Returns at least the precision plus the absolute scale of the number that was just read.
    int maxDigits() {
        return 2 * tokenBytes() + (hasExponent ? 100 : 0);
    }

    /// The scalar that was just read.
    JsonNode scalar() {
        return switch (bytes[start]) {
            case '"' ->
                hasEscapes
                        ? JsonTreeReader.reread(new String(bytes, start, tokenBytes(), UTF_8))
                        : TextNode.valueOf(new String(bytes, start + 1, tokenBytes() - 2, UTF_8));
            case 't' -> BooleanNode.TRUE;
            case 'f' -> BooleanNode.FALSE;
            case 'n' -> NullNode.instance;
            default -> DecimalNode.valueOf(decimal());
        };
    }

    private byte peek() {
        byte next = bytes[at];
        while (next <= ' ' && (next == ' ' || next == '\n' || next == '\t' || next == '\r')) next = bytes[++at];
        return next;
    }

    private @Nullable ValueKind literal(String text, ValueKind kind) {
        for (int i = 1; i < text.length(); i++) if (bytes[at++] != text.charAt(i)) return null;
        return kind;
    }

    private @Nullable ValueKind number(int firstDigit) {
        at = bytes[firstDigit] == '0' ? firstDigit + 1 : endOfDigits(firstDigit);
        if (at == firstDigit) return null;
        boolean hasFraction = false;
        if (bytes[at] == '.') {
            int fraction = at + 1;
            at = endOfDigits(fraction);
            if (at == fraction) return null;
            for (int i = fraction; i < at && !hasFraction; i++) hasFraction = bytes[i] != '0';
        }
        hasExponent = bytes[at] == 'e' || bytes[at] == 'E';
        if ((hasExponent && !exponent()) || tokenBytes() > MAX_NUMBER_BYTES) return null;
        if (hasExponent) hasFraction = decimal().stripTrailingZeros().scale() > 0;
        return hasFraction ? ValueKind.FRACTION : ValueKind.INTEGER;
    }

    private boolean exponent() {
        int firstDigit = bytes[at + 1] == '+' || bytes[at + 1] == '-' ? at + 2 : at + 1;
        at = endOfDigits(firstDigit);
        return at > firstDigit && at - firstDigit <= MAX_EXPONENT_DIGITS;
    }

    private int endOfDigits(int from) {
        int end = from;
        while (bytes[end] >= '0' && bytes[end] <= '9') end++;
        return end;
    }

    private BigDecimal decimal() {
        return new BigDecimal(new String(bytes, start, tokenBytes(), ISO_8859_1));
    }

    private boolean restOfString() {
        hasEscapes = false;
        while (true) {
            at = endOfPlainText(at);
            byte special = bytes[at++];
            if (special == '"') return true;
            if (!(special == '\\' ? restOfEscape() : restOfCharacter(special & 0xff))) return false;
        }
    }

    /// Finds the next quote, backslash, control character or byte beyond ASCII, in eight bytes at a time. Each
    /// subtraction sets the high bit of such a byte. Its borrow can only mark later bytes.
    private int endOfPlainText(int from) {
        for (int position = from; ; position += Long.BYTES) {
            long word = (long) WORDS.get(bytes, position);
            long quotes = (word ^ EACH_BYTE * '"') - EACH_BYTE;
            long backslashes = (word ^ EACH_BYTE * '\\') - EACH_BYTE;
            long controls = word - EACH_BYTE * ' ';
            long marks = (quotes | backslashes | controls | word) & HIGH_BITS;
            if (marks != 0) return position + Long.numberOfTrailingZeros(marks) / Byte.SIZE;
        }
    }

    private boolean restOfEscape() {
        hasEscapes = true;
        byte escaped = bytes[at++];
        if (escaped != 'u') return "\"\\/bfnrt".indexOf(escaped) >= 0;
        for (int i = 0; i < 4; i++) if (Character.digit(bytes[at++], 16) < 0) return false;
        return true;
    }

    /// The limits on the second byte exclude overlong forms, surrogates, and code points above U+10FFFF (RFC 3629).
    private boolean restOfCharacter(int first) {
        if (first < 0xc2 || first > 0xf4) return false;
        if (!continues(
                first == 0xe0 ? 0xa0 : first == 0xf0 ? 0x90 : 0x80, first == 0xed ? 0x9f : first == 0xf4 ? 0x8f : 0xbf))
            return false;
        return first < 0xe0 || (continues(0x80, 0xbf) && (first < 0xf0 || continues(0x80, 0xbf)));
    }

    private boolean continues(int lowest, int highest) {
        int next = bytes[at++] & 0xff;
        return next >= lowest && next <= highest;
    }

    /// At least a word must follow `to`.
    private static long hash(byte[] padded, int from, int to) {
        long hash = 0;
        int position = from;
        for (; to - position >= Long.BYTES; position += Long.BYTES)
            hash = Long.rotateLeft((hash ^ (long) WORDS.get(padded, position)) * HASH_FACTOR, 29);
        long rest = (long) WORDS.get(padded, position) & ((1L << ((to - position) * Byte.SIZE)) - 1);
        return (hash ^ rest) * HASH_FACTOR;
    }
}

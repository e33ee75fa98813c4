package io.chronik.postgres.types;

import static java.util.Objects.requireNonNull;

import io.chronik.postgres.wire.Body;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.message.SqlQuery.Argument;
import java.math.BigDecimal;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Converts the parameters of a Bind message to the engine's arguments. The engine checks the text of a value.
public final class Arguments {
    private static final int MAX_PRECISION = 38;
    private static final int MAX_DOUBLE_LENGTH = 4_000;
    private static final int MAX_LENGTH = 6 << 20;
    private static final Pattern DECIMAL =
            Pattern.compile("[+-]?(\\d{1,99}\\.?\\d{0,99}|\\.\\d{1,99})([eE][+-]?\\d{1,3})?");

    /// pgJDBC adds its time zone to a date, which the engine does not accept.
    private static final Pattern DATE_WITH_ZONE = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d) [+-]\\d\\d(:\\d\\d){0,2}");

    private Arguments() {}

    /// @param type empty if the client left it open; the value is then text
    /// @param value empty for NULL
    public static Argument of(Optional<PgType> type, Optional<byte[]> value, boolean isBinary) {
        if (type.isEmpty()) return new Argument(Optional.empty(), value.map(bytes -> withoutZone(Body.utf8(bytes))));
        if (value.isEmpty()) return new Argument(engineType(type.get(), List.of()), Optional.empty());
        try {
            List<@Nullable String> texts =
                    isBinary ? binary(type.get(), value.get()) : text(type.get(), Body.utf8(value.get()));
            String text = type.get().isArray() ? ArrayText.engine(texts) : requireNonNull(texts.getFirst());
            return new Argument(engineType(type.get(), texts), Optional.of(text));
        } catch (IllegalArgumentException | BufferUnderflowException | DateTimeException e) {
            throw new PgError(
                    isBinary ? SqlState.INVALID_BINARY : SqlState.INVALID_TEXT,
                    "a parameter is not a valid " + type.get().sqlName() + " in " + (isBinary ? "binary" : "text")
                            + " format");
        }
    }

    /// Limits the text of a statement's parameters. A binary `numeric` of 10 bytes can have 2,000 digits.
    public static void checkLength(long length) {
        if (length > MAX_LENGTH)
            throw new PgError(
                    SqlState.LIMIT_EXCEEDED,
                    "the parameters have more than " + MAX_LENGTH + " characters as text; send fewer or shorter ones");
    }

    /// A string stays without a type, so that it can be compared with a timestamp or a number.
    private static Optional<String> engineType(PgType type, List<@Nullable String> texts) {
        if (type.category() == 'S') return Optional.empty();
        String scalar =
                type.scalar() == Scalar.NUMERIC && !texts.isEmpty() ? decimalType(texts) : type.scalar().engineType;
        return Optional.of(scalar + (type.isArray() ? "[]" : ""));
    }

    /// The narrowest type that holds all values exactly, or else DOUBLE.
    private static String decimalType(List<@Nullable String> texts) {
        int whole = 1;
        int scale = 0;
        for (String text : texts) {
            if (text == null) continue;
            if (!DECIMAL.matcher(text).matches()) return doubleFor(texts);
            BigDecimal number = new BigDecimal(text);
            if (Math.max(number.precision(), number.scale() + 1) > MAX_PRECISION) number = number.stripTrailingZeros();
            whole = Math.max(whole, number.precision() - number.scale());
            scale = Math.max(scale, number.scale());
        }
        return whole + scale > MAX_PRECISION ? doubleFor(texts) : "DECIMAL(" + (whole + scale) + "," + scale + ")";
    }

    /// @throws PgError if that would change one of the numbers
    private static String doubleFor(List<@Nullable String> texts) {
        for (String text : texts) {
            if (text == null || text.chars().noneMatch(Character::isDigit)) continue;
            if (text.length() > MAX_DOUBLE_LENGTH || !isDouble(new BigDecimal(text.strip())))
                throw new PgError(
                        SqlState.LIMIT_EXCEEDED,
                        "a numeric parameter needs more than " + MAX_PRECISION
                                + " digits; round it, or send it as float8");
        }
        return "DOUBLE";
    }

    private static boolean isDouble(BigDecimal number) {
        double nearest = number.doubleValue();
        return Double.isFinite(nearest)
                && (number.compareTo(BigDecimal.valueOf(nearest)) == 0
                        || number.compareTo(new BigDecimal(nearest)) == 0);
    }

    private static List<@Nullable String> text(PgType type, String text) {
        List<@Nullable String> texts = new ArrayList<>();
        if (type.isArray()) texts.addAll(ArrayText.parse(text));
        else texts.add(text);
        texts.replaceAll(element -> element == null ? null : text(type.scalar(), element));
        return texts;
    }

    private static String text(Scalar scalar, String text) {
        if (scalar == Scalar.BYTEA && text.startsWith("\\x"))
            return blob(HexFormat.of().parseHex(text, 2, text.length()));
        if (scalar.name().matches("INT\\d") && text.contains(".")) throw new IllegalArgumentException("has a fraction");
        if (scalar == Scalar.INTERVAL) return text.replace("+", "");
        if (scalar.category != 'D') return text;
        return text.endsWith(" BC")
                ? text.substring(0, text.length() - 3).replaceFirst("^[\\d-]+", "$0 (BC)")
                : withoutZone(text);
    }

    private static String withoutZone(String text) {
        Matcher date = DATE_WITH_ZONE.matcher(text);
        return date.matches() ? date.group(1) : text;
    }

    private static List<@Nullable String> binary(PgType type, byte[] bytes) {
        List<@Nullable String> texts = new ArrayList<>();
        if (!type.isArray()) {
            texts.add(binary(type.scalar(), bytes));
            return texts;
        }
        Body array = new Body(bytes);
        int dimensions = array.int32();
        array.int32(); // Whether it has a NULL.
        Scalar element = PgType.ofOid(array.int32()).orElse(type).scalar();
        if (dimensions < 0 || dimensions > 1)
            throw new PgError(SqlState.FEATURE_NOT_SUPPORTED, "an array parameter can have only one dimension");
        int length = dimensions == 0 ? 0 : array.int32();
        if (dimensions == 1) array.int32(); // The first index.
        long textLength = 0;
        for (int i = 0; i < length; i++) {
            Optional<String> text = array.value().map(value -> binary(element, value));
            textLength += text.orElse("").length();
            checkLength(textLength);
            texts.add(text.orElse(null));
        }
        array.end();
        return texts;
    }

    private static String binary(Scalar scalar, byte[] bytes) {
        if (scalar.category != 'S' && scalar.sizeBytes > 0 && bytes.length != scalar.sizeBytes)
            throw new IllegalArgumentException("wrong length");
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return switch (scalar) {
            case BOOL -> String.valueOf(in.get() != 0);
            case BYTEA -> blob(bytes);
            case INT2 -> String.valueOf(in.getShort());
            case INT4 -> String.valueOf(in.getInt());
            case OID -> Integer.toUnsignedString(in.getInt());
            case INT8 -> String.valueOf(in.getLong());
            case FLOAT4 -> String.valueOf(in.getFloat());
            case FLOAT8 -> String.valueOf(in.getDouble());
            case NUMERIC -> Numerics.decode(in);
            case DATE -> Times.dateOf(in.getInt());
            case TIME -> Times.timeOf(in.getLong());
            case TIMESTAMP -> Times.timestampOf(in.getLong(), "");
            case TIMESTAMPTZ -> Times.timestampOf(in.getLong(), "+00");
            case INTERVAL -> Times.intervalOf(in);
            case UUID -> new java.util.UUID(in.getLong(), in.getLong()).toString();
            case JSONB -> Body.utf8(Arrays.copyOfRange(bytes, 1, bytes.length)); // After a version.
            case TEXT, NAME, BPCHAR, VARCHAR, JSON -> Body.utf8(bytes);
        };
    }

    private static String blob(byte[] bytes) {
        return HexFormat.of().withPrefix("\\x").formatHex(bytes);
    }
}

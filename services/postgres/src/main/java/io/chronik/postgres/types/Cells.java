package io.chronik.postgres.types;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.Replies.Fields;
import io.chronik.postgres.wire.SqlState;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Converts the engine's text of a value, as in [io.chronik.sql.message.Rows], to PostgreSQL's text or binary format.
public final class Cells {
    private Cells() {}

    public static byte[] encode(PgType type, String cell, boolean isBinary) {
        Scalar scalar = type.scalar();
        try {
            if (!type.isArray())
                return isBinary ? binary(scalar, cell) : text(scalar, cell).getBytes(UTF_8);
            List<@Nullable String> elements = ArrayText.ofJson(cell);
            if (isBinary) return binaryArray(scalar, elements);
            elements.replaceAll(element -> element == null ? null : text(scalar, element));
            return ArrayText.postgres(elements).getBytes(UTF_8);
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            throw new PgError(
                    SqlState.DATA_EXCEPTION,
                    "a value does not fit PostgreSQL's type " + type.sqlName() + "; cast it to text");
        }
    }

    private static String text(Scalar scalar, String cell) {
        return switch (scalar) {
            case BOOL -> cell.equals("true") ? "t" : "f";
            case BYTEA -> "\\x" + HexFormat.of().formatHex(blob(cell));
            case FLOAT4, FLOAT8 -> floating(cell);
            case NUMERIC -> new BigDecimal(cell).toPlainString();
            case DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> Times.momentText(cell);
            case INTERVAL -> Times.intervalText(cell);
            case INT2, INT4, INT8, OID, TEXT, NAME, BPCHAR, VARCHAR, JSON, JSONB, UUID -> cell;
        };
    }

    private static byte[] binary(Scalar scalar, String cell) {
        return switch (scalar) {
            case BOOL -> new byte[] {(byte) (cell.equals("true") ? 1 : 0)};
            case BYTEA -> blob(cell);
            case INT2 -> new Fields().int16(Short.parseShort(cell)).toBytes();
            case INT4 -> new Fields().int32(Integer.parseInt(cell)).toBytes();
            case OID -> new Fields().int32(Integer.parseUnsignedInt(cell)).toBytes();
            case INT8 -> new Fields().int64(Long.parseLong(cell)).toBytes();
            case FLOAT4 ->
                new Fields()
                        .int32(Float.floatToIntBits(Float.parseFloat(floating(cell))))
                        .toBytes();
            case FLOAT8 ->
                new Fields()
                        .int64(Double.doubleToLongBits(Double.parseDouble(floating(cell))))
                        .toBytes();
            case NUMERIC -> Numerics.encode(new BigDecimal(cell));
            case DATE -> new Fields().int32(Times.days(cell)).toBytes();
            case TIME -> new Fields().int64(Times.clockMicros(cell)).toBytes();
            case TIMESTAMP, TIMESTAMPTZ ->
                new Fields().int64(Times.micros(cell)).toBytes();
            case INTERVAL -> Times.interval(cell);
            case UUID -> HexFormat.of().parseHex(cell.replace("-", ""));
            case JSONB -> ("\1" + cell).getBytes(UTF_8);
            case TEXT, NAME, BPCHAR, VARCHAR, JSON -> cell.getBytes(UTF_8);
        };
    }

    /// `dimensions | has NULL | element type | length | first index | elements`, each number in four bytes.
    private static byte[] binaryArray(Scalar scalar, List<@Nullable String> elements) {
        Fields out = new Fields()
                .int32(elements.isEmpty() ? 0 : 1)
                .int32(elements.contains(null) ? 1 : 0)
                .int32(scalar.oid);
        if (!elements.isEmpty()) out.int32(elements.size()).int32(1);
        for (String element : elements) out.value(element == null ? null : binary(scalar, element));
        return out.toBytes();
    }

    private static String floating(String cell) {
        return switch (cell) {
            case "inf" -> "Infinity";
            case "-inf" -> "-Infinity";
            case "nan", "-nan" -> "NaN";
            default -> cell.endsWith(".0") ? cell.substring(0, cell.length() - 2) : cell;
        };
    }

    private static byte[] blob(String cell) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(cell.length());
        for (int at = 0; at < cell.length(); ) {
            boolean isEscape = cell.startsWith("\\x", at) && at + 4 <= cell.length();
            bytes.write(isEscape ? HexFormat.fromHexDigits(cell, at + 2, at + 4) : cell.charAt(at));
            at += isEscape ? 4 : 1;
        }
        return bytes.toByteArray();
    }
}

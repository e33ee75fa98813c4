package io.chronik.iceberg.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Field;
import io.chronik.schemas.DataType;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.json.JsonScanner;
import io.chronik.sql.table.json.JsonStrings;
import io.chronik.sql.table.json.MemberPositions;
import io.chronik.sql.table.json.TextBuffer;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Turns a row's typed columns back into the JSON that they were decoded from. Not thread-safe.
final class ColumnJson {
    private static final Pattern ESCAPED_BYTE = Pattern.compile("\\\\x(\\p{XDigit}{2})");

    private final FieldNode row;
    private final Set<String> nulls = new HashSet<>();
    private TextBuffer out = new TextBuffer(0);
    private boolean usesNotations;
    private boolean hasFields;

    ColumnJson(Columns table) {
        row = FieldNode.of(new Field(0, Optional.empty(), "", Field.STRUCT, table.stored()), table, Field::label);
    }

    /// An expression for the input of [#restore]. It has each scalar as text, because DuckDB's JSON rounds decimals.
    static String select(Columns table) {
        if (table.stored().isEmpty()) return "'{}'";
        return table.stored().stream()
                .map(field -> SqlNames.literal(field.label()) + ": " + SqlNames.quoted(field.label()) + "::"
                        + field.sqlType(_ -> "VARCHAR"))
                .collect(Collectors.joining(", ", "to_json({", "})::VARCHAR"));
    }

    /// @param nullPaths the row's `_nulls`
    byte[] restore(byte[] in, byte @Nullable [] nullPaths, boolean usesNotations) {
        this.usesNotations = usesNotations;
        out = new TextBuffer(in.length);
        nulls.clear();
        if (nullPaths != null)
            JsonScanner.forEachElement(
                    nullPaths, 0, nullPaths.length, (from, to) -> nulls.add(text(nullPaths, from, to)));
        MemberPositions columns = row.scan(in, 0, in.length);
        hasFields = true;
        for (int i = 0; i < row.children().size(); i++) {
            FieldNode column = row.children().get(i);
            if (column.field().member().isPresent() || in[columns.start(i)] == 'n') continue;
            hasFields = false;
            write(column, "", in, columns.start(i), columns.end(i));
        }
        if (hasFields) writeMembers(row, columns, "", in);
        return out.toArray();
    }

    /// False if the last value was in one column.
    boolean hasFields() {
        return hasFields;
    }

    private void writeMembers(FieldNode struct, MemberPositions members, String path, byte[] in) {
        out.append('{');
        for (int i = 0; i < struct.children().size(); i++) {
            FieldNode child = struct.children().get(i);
            String place = nulls.isEmpty() ? "" : path + child.step();
            if (in[members.start(i)] != 'n' || nulls.contains(place))
                writeMember(child.field().name(), child, place, in, members.start(i), members.end(i));
        }
        out.close('}');
    }

    private void writeMember(String name, FieldNode node, String path, byte[] in, int start, int end) {
        quote(name);
        out.append(':');
        write(node, path, in, start, end);
        out.append(',');
    }

    private void write(FieldNode node, String path, byte[] in, int start, int end) {
        if (in[start] == 'n' || node.type() == DataType.Scalar.STRING || node.type() == DataType.Scalar.MIXED) {
            out.append(in, start, end);
        } else if (node.children().isEmpty()) {
            writeScalar(node, text(in, start, end));
        } else if (node.type() instanceof DataType.Struct) {
            writeMembers(node, node.scan(in, start, end), path, in);
        } else if (node.type() instanceof DataType.ListOf) {
            int[] index = {0};
            out.append('[');
            JsonScanner.forEachElement(in, start, end, (from, to) -> {
                write(node.children().getFirst(), path + "/" + index[0]++, in, from, to);
                out.append(',');
            });
            out.close(']');
        } else {
            out.append('{');
            JsonScanner.forEachMember(
                    in,
                    start,
                    end,
                    (key, from, to) ->
                            writeMember(key, node.children().getFirst(), path + FieldNode.step(key), in, from, to));
            out.close('}');
        }
    }

    private void writeScalar(FieldNode node, String text) {
        switch (node.type()) {
            case DataType.Decimal _ ->
                out.append(new BigDecimal(text).stripTrailingZeros().toPlainString());
            case DataType.Scalar.DOUBLE -> {
                if (text.endsWith("nan")) quote("NaN");
                else if (text.endsWith("inf")) quote(text.replace("inf", "Infinity"));
                else out.append(text);
            }
            case DataType.Scalar.LATIN1_BYTES -> quote(unescape(text));
            case DataType.Scalar.BASE64_BYTES ->
                quote(Base64.getEncoder().encodeToString(unescape(text).getBytes(ISO_8859_1)));
            case DataType.Scalar.DATE, DataType.Scalar.LOCAL_TIMESTAMP, DataType.Scalar.TIMESTAMP ->
                quote(time(node, text));
            default -> out.append(text);
        }
    }

    /// @param text such as `2026-01-31 13:45:00.5+00`, or `0001-12-31 (BC)` for the year 0
    private String time(FieldNode node, String text) {
        if (text.endsWith("infinity")) return text;
        String year = text.contains("(BC)")
                ? (text.startsWith("0001") ? "0000" : "-0001")
                : (text.charAt(4) == '-' ? "" : "+") + text.substring(0, 4);
        String local =
                year + text.substring(4).replace(" (BC)", "").replace("+00", "").replace(' ', 'T');
        String notation = node.notation();
        if (usesNotations && notation != null) return TimeNotation.write(notation, local);
        return node.type() == DataType.Scalar.TIMESTAMP
                ? Instant.parse(local + "Z").toString()
                : local;
    }

    private static String unescape(String blob) {
        return ESCAPED_BYTE
                .matcher(blob)
                .replaceAll(hex -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(hex.group(1)))));
    }

    private static String text(byte[] in, int start, int end) {
        return new String(JsonStrings.unquote(in, start, end), UTF_8);
    }

    private void quote(String text) {
        JsonStrings.quote(text.getBytes(UTF_8), out);
    }
}

package io.chronik.iceberg.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Evolution;
import io.chronik.iceberg.columns.Field;
import io.chronik.schemas.DataType;
import io.chronik.sql.table.json.JsonNumbers;
import io.chronik.sql.table.json.JsonScanner;
import io.chronik.sql.table.json.JsonStrings;
import io.chronik.sql.table.json.MemberPositions;
import io.chronik.sql.table.json.TextBuffer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides whether [ColumnJson] would give back a value that fits its columns. The order of fields, white space,
/// escapes and the notation of a number do not count. Not thread-safe.
final class RestoreCheck {
    private final List<FieldNode> fields = new ArrayList<>();
    private final Evolution evolution;
    private final StringBuilder path = new StringBuilder();
    private @Nullable FieldNode wholeValue;
    private @Nullable TextBuffer nulls;
    private ValueFormat format = ValueFormat.JSON;
    private boolean isRestorable;

    RestoreCheck(Columns table, Evolution evolution) {
        this.evolution = evolution;
        for (Field field : table.stored()) {
            FieldNode node = FieldNode.of(field, table, Field::name);
            if (field.member().isPresent()) fields.add(node);
            else wholeValue = node;
        }
    }

    /// @param members of the value, in the order of the columns, if it has fields
    /// @param converted the members to check. The columns have the others as they are.
    boolean isRestorable(Batches.TypedValue value, MemberPositions members, BitSet converted) {
        byte[] in = value.json();
        format = value.format();
        nulls = null;
        if (!value.hasFields()) {
            isRestorable = in[value.start()] != 'n' && isUnicode(in, value.start(), value.end());
            check(requireNonNull(wholeValue), "", in, value.start(), value.end());
            return isRestorable;
        }
        isRestorable =
                !members.hasRepeated() && (!members.hasSeenEscapedName() || isUnicode(in, value.start(), value.end()));
        for (int i = converted.nextSetBit(0); i >= 0; i = converted.nextSetBit(i + 1)) {
            isRestorable &= isUnicode(in, members.start(i), members.end(i));
            checkMember(fields.get(i), in, members.start(i), members.end(i));
        }
        return isRestorable;
    }

    /// The fields that the last value has set to `null`, as a JSON array of JSON Pointers. Null if there are none.
    byte @Nullable [] nulls() {
        return nulls == null ? null : nulls.close(']').toArray();
    }

    /// JSON can escape half of a surrogate pair, which no column holds.
    private static boolean isUnicode(byte[] in, int start, int end) {
        int at = JsonScanner.backslash(in, start, end);
        if (at >= end) return true;
        TextBuffer copy = new TextBuffer(end - at);
        JsonStrings.copyValue(in, at, end, copy);
        return copy.toArray().length == end - at;
    }

    private void checkMembers(List<FieldNode> nodes, MemberPositions members, byte[] in) {
        isRestorable &= !members.hasRepeated();
        for (int i = 0; i < nodes.size(); i++) {
            if (members.has(i)) checkMember(nodes.get(i), in, members.start(i), members.end(i));
        }
    }

    private void checkMember(FieldNode node, byte[] in, int start, int end) {
        if (in[start] != 'n') {
            check(node, node.step(), in, start, end);
        } else if (!format.isBinary()) {
            if (nulls == null) nulls = new TextBuffer(32).append('[');
            JsonStrings.quote((path + node.step()).getBytes(UTF_8), nulls);
            nulls.append(',');
        }
    }

    private void check(FieldNode node, String step, byte[] in, int start, int end) {
        if (in[start] == 'n' || node.type() == DataType.Scalar.STRING) return;
        if (node.children().isEmpty()) {
            isRestorable &= isPlain(node, in, start, end);
            return;
        }
        int length = path.length();
        path.append(step);
        FieldNode first = node.children().getFirst();
        if (node.type() instanceof DataType.Struct) {
            checkMembers(node.children(), node.scan(in, start, end), in);
        } else if (node.type() instanceof DataType.ListOf) {
            int[] index = {0};
            JsonScanner.forEachElement(
                    in,
                    start,
                    end,
                    (from, to) -> check(first, first.children().isEmpty() ? "" : "/" + index[0]++, in, from, to));
        } else {
            Set<String> keys = new HashSet<>();
            JsonScanner.forEachMember(in, start, end, (key, from, to) -> {
                isRestorable &= keys.add(key);
                check(first, FieldNode.step(key), in, from, to);
            });
        }
        path.setLength(length);
    }

    private boolean isPlain(FieldNode node, byte[] in, int start, int end) {
        boolean isQuoted = in[start] == '"';
        if (!(node.type() instanceof DataType.Scalar scalar)) return !isQuoted;
        return switch (scalar) {
            case LONG -> !isQuoted;
            case DOUBLE -> isQuoted ? !JsonNumbers.isFinite(in, end - 1) : isShortestDouble(in, start, end);
            case MIXED -> isQuoted;
            case LOCAL_TIMESTAMP, TIMESTAMP ->
                format.isJson()
                        ? hasNotation(node, in, start + 1, end - 1)
                        : scalar == DataType.Scalar.LOCAL_TIMESTAMP || in[end - 2] == 'Z';
            default -> true;
        };
    }

    /// Several numbers of 17 digits can be the same double.
    private static boolean isShortestDouble(byte[] in, int start, int end) {
        if (JsonNumbers.isShort(in, start, end)) return true;
        BigDecimal exact = JsonNumbers.toDecimal(in, start, end);
        return exact != null && exact.compareTo(BigDecimal.valueOf(JsonNumbers.toDouble(in, start, end))) == 0;
    }

    private boolean hasNotation(FieldNode node, byte[] in, int start, int end) {
        String notation = node.notation();
        if (notation != null) return TimeNotation.matches(notation, in, start, end);
        TimeNotation.of(new String(in, start, end - start, UTF_8))
                .ifPresent(found -> evolution.addNotation(node.field(), found));
        return false;
    }
}

package io.chronik.schemas.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.DataType;
import io.chronik.schemas.avro.LogicalForm.UuidForm;
import io.chronik.schemas.change.Conversion;
import io.chronik.schemas.change.ConvertingChange;
import io.chronik.schemas.connect.ConnectType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.avro.Schema;

/// Finds the payloads that cannot be told from their typed form. Most schemas have none, and then no payload is read.
/// Thread-safe.
final class LossCheck {
    private record Branch(AvroType union, int index) {}

    private final AvroType root;
    private final boolean mayLose;
    private final AvroConversions conversions = new AvroConversions();

    /// The earlier branches that a branch's value could be taken for.
    private final Map<Branch, List<Conversion>> rivals = new ConcurrentHashMap<>();

    LossCheck(AvroType root) {
        this.root = root;
        Set<AvroType> seen = new HashSet<>();
        Deque<AvroType> pending = new ArrayDeque<>(List.of(root));
        while (!pending.isEmpty()) {
            AvroType type = pending.remove();
            if (!seen.add(type)) continue;
            if (type.kind() == Schema.Type.ARRAY) pending.add(type.element());
            if (type.kind() == Schema.Type.UNION) pending.addAll(type.branches());
            type.fields().forEach(field -> pending.add(field.type()));
        }
        this.mayLose = seen.stream().anyMatch(LossCheck::mayLose);
    }

    private static boolean mayLose(AvroType type) {
        if (type.connectType() != null) return true;
        return switch (type.kind()) {
            case MAP -> true;
            case UNION -> type.branches().size() > (type.schema().isNullable() ? 2 : 1);
            case ENUM -> type.shownAs().getEnumDefault() != null;
            case INT, LONG -> type.shownAs().getType() != type.kind();
            case STRING, BYTES, FIXED ->
                type.logicalForm() != null || type.shownAs().getType() != type.kind();
            case NULL, BOOLEAN, FLOAT, DOUBLE, ARRAY, RECORD -> false;
        };
    }

    boolean showsAll(ByteBuffer payload) {
        if (!mayLose) return true;
        try {
            BinaryInput in = new BinaryInput(payload);
            return root.kind() == Schema.Type.BYTES ? showsBytes(root, in, payload.remaining()) : shows(root, in, 0);
        } catch (AvroMismatch | IOException invalid) {
            return false;
        }
    }

    private boolean shows(AvroType type, BinaryInput in, int depth) throws AvroMismatch, IOException {
        return switch (type.kind()) {
            case INT, LONG -> showsInteger(type, in.readLong());
            case STRING, BYTES -> showsBytes(type, in, in.readLength());
            case FIXED -> showsBytes(type, in, type.schema().getFixedSize());
            case ENUM -> {
                List<String> symbols = type.schema().getEnumSymbols();
                int ordinal = in.readIndex(symbols.size(), "symbols");
                yield AvroToJson.symbol(type, ordinal).equals(symbols.get(ordinal));
            }
            case UNION -> {
                int index = in.readIndex(type.branches().size(), "branches");
                yield showsBranch(type, index, in) && shows(type.branches().get(index), in, depth);
            }
            case RECORD -> showsFields(type, in, AvroMismatch.descend(depth));
            case ARRAY, MAP -> showsBlocks(type, in, AvroMismatch.descend(depth));
            case NULL, BOOLEAN, FLOAT, DOUBLE -> {
                AvroValidator.check(type, in, depth);
                yield true;
            }
        };
    }

    private static boolean showsInteger(AvroType type, long value) {
        if (type.connectType() instanceof ConnectType.Count count) {
            // Several numbers near the ends of the range stand for infinity.
            long ordinary = count.dataType() == DataType.Scalar.DATE ? 1L << 30 : 1L << 62;
            return (value > -ordinary && value < ordinary)
                    || Objects.requireNonNullElse(count.special(String.valueOf(count.decode(value))), value) == value;
        }
        // A cast of a number that was rounded up beyond the largest long gives that long.
        return switch (type.shownAs().getType()) {
            case FLOAT -> (long) (float) value == value && value != Long.MAX_VALUE;
            case DOUBLE -> (long) (double) value == value && value != Long.MAX_VALUE;
            default -> true;
        };
    }

    private static boolean showsBytes(AvroType type, BinaryInput in, int sizeBytes) throws AvroMismatch {
        if (!mayLose(type)) {
            in.skip(sizeBytes);
            return true;
        }
        byte[] bytes = in.readBytes(sizeBytes);
        if (ScalarConversion.scale(type) != null)
            return type.kind() == Schema.Type.FIXED ? DecimalForm.isPrintable(bytes) : isShortestNumber(bytes);
        if (type.logicalForm() instanceof UuidForm) return sizeBytes == 16;
        String text = new String(bytes, UTF_8);
        return type.connectType() instanceof ConnectType.Text time
                ? ScalarConversion.stored(time, time.decode(text)).equals(text)
                : Arrays.equals(text.getBytes(UTF_8), bytes);
    }

    private static boolean isShortestNumber(byte[] bytes) {
        return DecimalForm.isPrintable(bytes) && (bytes.length == 1 || bytes[0] != (bytes[1] >> 7));
    }

    private boolean showsBranch(AvroType union, int index, BinaryInput in) throws AvroMismatch, IOException {
        AvroType branch = union.branches().get(index);
        if (branch.kind() == Schema.Type.NULL || !mayLose(union)) return true;
        List<Conversion> others = rivals.computeIfAbsent(new Branch(union, index), this::findRivals);
        if (others.isEmpty()) return true;
        if (isObject(others.getFirst())) return false;
        JsonNode value = ConvertingChange.parse(AvroToJson.text(branch, in.rest()));
        return others.stream().noneMatch(other -> other.fits(value, true));
    }

    private List<Conversion> findRivals(Branch branch) {
        Conversion own = conversions.branch(branch.union, branch.union, branch.index);
        return IntStream.range(0, branch.index)
                .filter(index -> branch.union.branches().get(index).kind() != Schema.Type.NULL)
                .mapToObj(index -> conversions.branch(branch.union, branch.union, index))
                .filter(other -> areAlike(own, other))
                .toList();
    }

    private static boolean areAlike(Conversion one, Conversion other) {
        if (one instanceof Conversion.Struct first && other instanceof Conversion.Struct second)
            return !first.differsFrom(second);
        return (isObject(one) && isObject(other))
                || (one instanceof Conversion.Leaf && other instanceof Conversion.Leaf);
    }

    private static boolean isObject(Conversion conversion) {
        return conversion instanceof Conversion.Struct
                || (conversion instanceof Conversion.Elements all && all.isMap());
    }

    private boolean showsFields(AvroType record, BinaryInput in, int depth) throws AvroMismatch, IOException {
        // A decimal with a variable scale is written without an exponent, which hides a negative scale.
        if (record.connectType() != null) return in.readInt() >= 0 && isShortestNumber(in.readBytes(in.readLength()));
        for (AvroType.Field field : record.storedFields()) if (!shows(field.type(), in, depth)) return false;
        return true;
    }

    private boolean showsBlocks(AvroType type, BinaryInput in, int depth) throws AvroMismatch, IOException {
        Set<String> keys = type.kind() == Schema.Type.MAP ? new HashSet<>() : null;
        for (long header = in.readLong(); header != 0; header = in.readLong()) {
            if (header < 0) in.readLength();
            for (long left = Math.abs(header); left > 0; left--) {
                if (keys != null && !keys.add(new String(in.readBytes(in.readLength()), UTF_8))) return false;
                if (!shows(type.element(), in, depth)) return false;
            }
        }
        return true;
    }
}

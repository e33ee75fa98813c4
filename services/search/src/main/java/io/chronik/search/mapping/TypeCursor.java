package io.chronik.search.mapping;

import io.chronik.schemas.DataType;
import java.util.List;
import java.util.function.Function;

/// Follows a [DataType] through the JSON that it describes. Where the type does not fit, nothing is known.
final class TypeCursor {
    private TypeCursor() {}

    static boolean isEnvelope(DataType type) {
        return type instanceof DataType.Struct(List<DataType.Member> members)
                && members.size() >= 2
                && members.get(0).equals(new DataType.Member("schema", DataType.Scalar.UNKNOWN))
                && members.get(1).name().equals("payload");
    }

    /// @param position where the member is in its object, and so probably in the type
    static DataType member(DataType type, String name, int position) {
        if (type instanceof DataType.MapOf(DataType value)) return value;
        if (type instanceof DataType.Union union) return inBranches(union, branch -> member(branch, name, position));
        if (type instanceof DataType.Struct(List<DataType.Member> members)) {
            for (int i = 0; i < members.size(); i++) {
                DataType.Member member = members.get((position + i) % members.size());
                if (member.name().equals(name)) return member.type();
            }
        }
        return DataType.Scalar.UNKNOWN;
    }

    static DataType element(DataType type) {
        if (type instanceof DataType.Union union) return inBranches(union, TypeCursor::element);
        return type instanceof DataType.ListOf(DataType element) ? element : DataType.Scalar.UNKNOWN;
    }

    /// What a JSON string of this type stands for.
    static RecordValues.Form ofString(DataType type, String text) {
        if (type instanceof DataType.Union(List<DataType> branches)) {
            return branches.contains(DataType.Scalar.STRING)
                    ? RecordValues.Form.STRING
                    : branches.stream()
                            .map(branch -> ofString(branch, text))
                            .filter(form -> form != RecordValues.Form.STRING)
                            .findFirst()
                            .orElse(RecordValues.Form.STRING);
        }
        if (type.equals(DataType.Scalar.LATIN1_BYTES) || type.equals(DataType.Scalar.BASE64_BYTES))
            return RecordValues.Form.BYTES;
        return type.equals(DataType.Scalar.DOUBLE)
                        && ExactNumbers.nonFinite(text).isPresent()
                ? RecordValues.Form.NUMBER
                : RecordValues.Form.STRING;
    }

    private static DataType inBranches(DataType.Union union, Function<DataType, DataType> part) {
        List<DataType> found = union.branches().stream()
                .map(part)
                .filter(type -> !type.equals(DataType.Scalar.UNKNOWN))
                .toList();
        return found.size() == 1 ? found.getFirst() : new DataType.Union(found);
    }
}

package io.chronik.schemas.avro;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Member;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.schemas.avro.LogicalForm.UuidForm;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Describes what [AvroToJson] writes.
final class AvroDataTypes {
    private final Set<String> enclosing = new HashSet<>();
    private int fieldsLeft = DataType.MAX_FIELDS;

    private AvroDataTypes() {}

    static DataType of(AvroType root) {
        return new AvroDataTypes().describe(root, 0);
    }

    private DataType describe(AvroType type, int depth) {
        if (depth > DataType.MAX_DEPTH) return Scalar.ANY;
        if (type.connectType() != null) return type.connectType().dataType();
        return switch (type.logicalForm()) {
            case DecimalForm decimal -> new DataType.Decimal(decimal.precision(), decimal.scale());
            case UuidForm _ -> Scalar.STRING;
            case TimeForm time ->
                switch (time.kind()) {
                    case DATE -> Scalar.DATE;
                    case TIME -> Scalar.TIME;
                    case TIMESTAMP -> Scalar.TIMESTAMP;
                    case LOCAL_TIMESTAMP -> Scalar.LOCAL_TIMESTAMP;
                };
            case null ->
                switch (type.shownAs().getType()) {
                    case NULL -> Scalar.UNKNOWN;
                    case BOOLEAN -> Scalar.BOOLEAN;
                    case INT, LONG -> Scalar.LONG;
                    case FLOAT, DOUBLE -> Scalar.DOUBLE;
                    case STRING, ENUM -> Scalar.STRING;
                    case BYTES, FIXED -> Scalar.LATIN1_BYTES;
                    case ARRAY -> new DataType.ListOf(describe(type.element(), depth + 1));
                    case MAP -> new DataType.MapOf(describe(type.element(), depth + 1));
                    case UNION -> union(type, depth);
                    case RECORD -> record(type, depth);
                };
        };
    }

    private DataType union(AvroType union, int depth) {
        List<DataType> branches = new ArrayList<>();
        for (AvroType branch : union.branches()) {
            DataType type = describe(branch, depth);
            branches.add(
                    union.needsBranchName(branches.size())
                            ? new DataType.Struct(
                                    List.of(new Member(branch.shownAs().getFullName(), type)))
                            : type);
        }
        return new DataType.Union(branches);
    }

    private DataType record(AvroType record, int depth) {
        if (fieldsLeft <= 0 || !enclosing.add(record.schema().getFullName())) return Scalar.ANY;
        fieldsLeft -= 1 + record.fields().size();
        List<Member> members = new ArrayList<>();
        for (AvroType.Field field : record.fields())
            members.add(new Member(field.name(), describe(field.type(), depth + 1)));
        for (AvroType.Default field : record.defaults())
            members.add(new Member(field.name(), describe(field.type(), depth + 1)));
        enclosing.remove(record.schema().getFullName());
        return new DataType.Struct(members);
    }
}

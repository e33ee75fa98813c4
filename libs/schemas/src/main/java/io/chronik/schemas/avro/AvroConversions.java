package io.chronik.schemas.avro;

import io.chronik.schemas.change.Conversion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/// Pairs the types that [TypedAvro] has derived from one writer for two lists of later versions. Both have the writer's
/// fields and branches in the same order. Thread-safe.
final class AvroConversions {
    private final Map<List<AvroType>, Conversion> records = new ConcurrentHashMap<>();

    Conversion of(AvroType former, AvroType current) {
        if (former.connectType() != null || current.connectType() != null) return new ScalarConversion(former, current);
        return switch (former.kind()) {
            case RECORD ->
                records.computeIfAbsent(
                        List.of(former, current), _ -> new Conversion.Struct(() -> fields(former, current)));
            case ARRAY, MAP ->
                new Conversion.Elements(former.kind() == Schema.Type.MAP, of(former.element(), current.element()));
            case UNION ->
                new Conversion.Union(IntStream.range(0, former.branches().size())
                        .filter(index -> former.branches().get(index).kind() != Schema.Type.NULL)
                        .mapToObj(index -> branch(former, current, index))
                        .toList());
            default -> new ScalarConversion(former, current);
        };
    }

    Conversion branch(AvroType formerUnion, AvroType union, int index) {
        AvroType former = formerUnion.branches().get(index);
        AvroType current = union.branches().get(index);
        String formerName = former.shownAs().getFullName();
        String name = current.shownAs().getFullName();
        Conversion content = of(former, current);
        if (!formerUnion.needsBranchName(index))
            return union.needsBranchName(index) ? new Conversion.Wrap(name, content) : content;
        if (!union.needsBranchName(index)) return new Conversion.Unwrap(formerName, content);
        return new Conversion.Struct(
                () -> new Conversion.Fields(List.of(member(formerName, name, former, current)), List.of(), List.of()));
    }

    private Conversion.Fields fields(AvroType former, AvroType current) {
        List<Conversion.Member> members = new ArrayList<>();
        for (AvroType.Field field : former.fields()) {
            AvroType.Field now = current.fields().get(members.size());
            members.add(member(field.name(), now.name(), field.type(), now.type()));
        }
        return new Conversion.Fields(members, defaults(former), defaults(current));
    }

    private Conversion.Member member(String formerName, String name, AvroType former, AvroType current) {
        boolean isRequired = !former.schema().isNullable();
        return new Conversion.Member(
                formerName, name, of(former, current), isRequired, _ -> false, isRequired ? null : "null", false);
    }

    private static List<Conversion.Default> defaults(AvroType record) {
        return record.defaults().stream()
                .map(field -> new Conversion.Default(field.name(), field.allNames(), json(field)))
                .toList();
    }

    private static @Nullable String json(AvroType.Default field) {
        try {
            return AvroToJson.text(field.type(), new BinaryInput(field.value()));
        } catch (AvroMismatch | IOException tooLarge) {
            // No payload that needs this default has a typed form.
            return null;
        }
    }
}

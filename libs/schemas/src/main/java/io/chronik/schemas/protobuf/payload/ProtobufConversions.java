package io.chronik.schemas.protobuf.payload;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.FormChange;
import io.chronik.schemas.change.ColumnValues;
import io.chronik.schemas.change.Conversion;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Pairs the layouts that one writer's messages have with two lists of later versions. Thread-safe.
final class ProtobufConversions {
    private final Map<List<MessageLayout>, Conversion> messages = new ConcurrentHashMap<>();

    Conversion of(MessageLayout former, MessageLayout current) {
        if (WellKnownType.isDecimal(former))
            return new WellKnown(value -> ColumnValues.number(value).toPlainString());
        return switch (WellKnownType.of(former)) {
            case NONE ->
                messages.computeIfAbsent(
                        List.of(former, current), _ -> new Conversion.Struct(() -> fields(former, current)));
            case SINGLE_FIELD -> field(former.field(1), current.field(1));
            case TIMESTAMP -> new WellKnown(value -> "\"" + ColumnValues.instant(ColumnValues.text(value)) + "\"");
            case VALUE, ANY, DURATION, FIELD_MASK -> new WellKnown(JsonNode::toString);
        };
    }

    /// Both layouts start with the writer's fields, in the same order.
    private Conversion.Fields fields(MessageLayout former, MessageLayout current) {
        return new Conversion.Fields(
                IntStream.range(0, former.descriptor().getFields().size())
                        .mapToObj(i -> member(
                                former.members().get(i), current.members().get(i)))
                        .toList(),
                defaults(former),
                defaults(current));
    }

    private static List<Conversion.Default> defaults(MessageLayout message) {
        return message.members().stream()
                .skip(message.descriptor().getFields().size())
                .map(added -> new Conversion.Default(
                        added.name(),
                        Set.of(Integer.toString(added.field().number)),
                        added.field().absentJson()))
                .toList();
    }

    private Conversion.Member member(MessageLayout.Member formerMember, MessageLayout.Member member) {
        FieldLayout former = formerMember.field();
        FieldLayout current = member.field();
        Conversion value = field(former, current);
        Predicate<JsonNode> meansAbsent = json -> json.isNull() && !WellKnownType.canBeNull(former);
        if (former.becameList()) {
            meansAbsent = meansAbsent.or(json -> json.isArray() && json.isEmpty());
            value = current.becameList()
                    ? new Conversion.Elements(false, value)
                    : new Conversion.Unwrap(FormChange.ELEMENTS, value);
        } else if (current.becameList()) {
            if (!former.descriptor.hasPresence() && value instanceof FieldConversion scalar)
                meansAbsent = meansAbsent.or(scalar::isZero);
            value = new Conversion.Wrap(FormChange.ELEMENTS, value);
        }
        boolean changesAbsent = !former.descriptor.isRequired()
                && !String.valueOf(former.absentJson()).equals(String.valueOf(current.absentJson()));
        return new Conversion.Member(
                formerMember.name(), member.name(), value, false, meansAbsent, current.absentJson(), changesAbsent);
    }

    private Conversion field(FieldLayout former, FieldLayout current) {
        if (former.descriptor.isMapField())
            return new Conversion.Elements(
                    true, field(former.message().field(2), current.message().field(2)));
        Conversion value =
                former.isMessage() ? of(former.message(), current.message()) : new FieldConversion(former, current);
        return former.descriptor.isRepeated() ? new Conversion.Elements(false, value) : value;
    }

    /// A type that no later version can change.
    private record WellKnown(Function<JsonNode, String> toJson) implements Conversion.Leaf {
        @Override
        public boolean changesValues() {
            return false;
        }

        @Override
        public boolean fits(JsonNode value, boolean exactly) {
            return true;
        }

        @Override
        public boolean tryWrite(JsonNode value, JsonGenerator out) throws IOException {
            try {
                out.writeRawValue(toJson.apply(value));
                return true;
            } catch (IllegalArgumentException | DateTimeException otherValue) {
                return false;
            }
        }
    }
}

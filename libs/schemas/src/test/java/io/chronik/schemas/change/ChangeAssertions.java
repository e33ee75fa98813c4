package io.chronik.schemas.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.chronik.schemas.DataType;
import io.chronik.schemas.FormChange;
import io.chronik.schemas.FormChange.Extent;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.TypedReader;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Checks a [FormChange] against the readers' own JSON.
public final class ChangeAssertions {
    private final Random random;
    private final Set<String> seen = new HashSet<>();
    private int shown;
    private int hidden;

    public ChangeAssertions(Random random) {
        this.random = random;
    }

    /// Goes between random selections of the later versions, so that versions are also deleted.
    public void checkHistory(List<ParsedSchema> versions, List<byte[]> payloads) throws InvalidPayloadException {
        for (int i = 0; i < 4; i++) {
            List<ParsedSchema> before =
                    versions.stream().skip(1).filter(_ -> random.nextBoolean()).toList();
            List<ParsedSchema> after =
                    versions.stream().skip(1).filter(_ -> random.nextBoolean()).toList();
            TypedReader former = versions.getFirst().typedReader(List.of(), before);
            TypedReader current = versions.getFirst().typedReader(List.of(), after);
            try {
                for (byte[] payload : payloads) check(former, current, ByteBuffer.wrap(payload));
            } catch (AssertionError e) {
                throw new AssertionError(
                        e.getMessage()
                                + Stream.of(versions.subList(0, 1), before, after)
                                        .map(each -> "\n"
                                                + each.stream()
                                                        .map(ParsedSchema::canonicalText)
                                                        .toList())
                                        .toList(),
                        e);
            }
        }
    }

    public void assertVariety() {
        assertThat(seen).contains("NONE", "DEFAULTS", "VALUES", "renamed NONE", "renamed VALUES");
        assertThat(hidden).isPositive().isLessThan(shown / 4);
    }

    void check(TypedReader former, TypedReader current, ByteBuffer payload) throws InvalidPayloadException {
        FormChange change = current.changeSince(former);
        String before = former.toJson(payload);
        String after = current.toJson(payload);
        seen.add((change.renames().isEmpty() ? "" : "renamed ") + change.extent());
        if (change.extent() == Extent.NONE || (change.extent() == Extent.DEFAULTS && former.showsAll(payload))) {
            Map<String, String> was = leaves(before, change.renames());
            Map<String, String> is = leaves(after, Map.of());
            if (change.extent() == Extent.DEFAULTS) {
                // A field that the payload has is one whose removal the change notices.
                was = leaves(withoutDefaults(before, former.changeSince(former)), change.renames());
                is.keySet().retainAll(was.keySet());
            }
            assertThat(is)
                    .as("%s %s of %s", change.extent(), change.renames(), before)
                    .isEqualTo(was);
        }
        if (!former.showsAll(payload)) {
            hidden++;
            return;
        }
        shown++;
        String stored = asColumns(ConvertingChange.parse(before), former.dataType(), true)
                .toString();
        assertThat(change.apply(before)).as(before).isEqualTo(after);
        assertThat(change.apply(stored)).as(stored).isEqualTo(after);
        assertThat(former.changeSince(former).apply(stored)).as(stored).isEqualTo(before);
    }

    private static String withoutDefaults(String json, FormChange restoring) {
        JsonNode root = ConvertingChange.parse(json);
        String whole = restoring.apply(json);
        Deque<JsonNode> pending = new ArrayDeque<>(List.of(root));
        while (!pending.isEmpty()) {
            JsonNode next = pending.remove();
            if (next instanceof ObjectNode object) {
                ObjectNode original = object.deepCopy();
                for (Map.Entry<String, JsonNode> field : original.properties()) {
                    object.putNull(field.getKey());
                    if (!restoring.apply(root.toString()).equals(whole)) object.set(field.getKey(), field.getValue());
                }
            }
            next.forEach(pending::add);
        }
        return root.toString();
    }

    private static Map<String, String> leaves(String json, Map<List<String>, String> renames) {
        Map<String, String> leaves = new TreeMap<>();
        addLeaves(ConvertingChange.parse(json), renames, "", leaves);
        return leaves;
    }

    private static void addLeaves(
            JsonNode value, Map<List<String>, String> renames, String place, Map<String, String> leaves) {
        if (value.isNull()) return;
        leaves.put(
                place,
                value.isNumber()
                        ? value.decimalValue().stripTrailingZeros().toString()
                        : value.getNodeType() + value.asText());
        for (int i = 0; value.isArray() && i < value.size(); i++)
            addLeaves(value.get(i), below(renames, FormChange.ELEMENTS), place + "/" + i, leaves);
        value.forEachEntry((name, member) -> addLeaves(
                member, below(renames, name), place + "/" + renames.getOrDefault(List.of(name), name), leaves));
    }

    private static Map<List<String>, String> below(Map<List<String>, String> renames, String step) {
        Map<List<String>, String> below = new HashMap<>();
        renames.forEach((path, name) -> {
            if (path.size() > 1 && List.of(step, FormChange.ELEMENTS).contains(path.getFirst()))
                below.put(path.subList(1, path.size()), name);
        });
        return below;
    }

    /// Without null members, in another order, and with values in the notations of wider types.
    private JsonNode asColumns(JsonNode value, DataType type, boolean mayQuote) {
        if (value.isNull()) return value;
        return switch (type) {
            case DataType.Union union -> {
                List<DataType> branches = union.branches().stream()
                        .filter(each -> !each.equals(DataType.Scalar.UNKNOWN))
                        .toList();
                if (branches.size() == 1) yield asColumns(value, branches.getFirst(), mayQuote);
                boolean areStructs = branches.stream().allMatch(DataType.Struct.class::isInstance);
                yield asColumns(value, areStructs ? new DataType.Struct(List.of()) : DataType.Scalar.ANY, false);
            }
            case DataType.Struct struct -> {
                ObjectNode object = JsonNodeFactory.instance.objectNode();
                value.propertyStream()
                        .toList()
                        .reversed()
                        .forEach(field -> object.set(field.getKey(), field.getValue()));
                for (DataType.Member member : struct.members()) {
                    if (value.has(member.name()))
                        object.set(member.name(), asColumns(value.get(member.name()), member.type(), true));
                }
                yield object.removeNulls();
            }
            case DataType.ListOf list ->
                JsonNodeFactory.instance
                        .arrayNode()
                        .addAll(value.valueStream()
                                .map(each -> asColumns(each, list.element(), true))
                                .toList());
            case DataType.MapOf map -> {
                value.properties().forEach(entry -> entry.setValue(asColumns(entry.getValue(), map.value(), true)));
                yield value;
            }
            case DataType.Scalar _, DataType.Decimal _ -> widened(value, type, mayQuote);
        };
    }

    private JsonNode widened(JsonNode value, DataType type, boolean mayQuote) {
        if (value.isContainerNode() || random.nextBoolean()) return value;
        if (type.equals(DataType.Scalar.DATE) && value.asText().matches(".+-\\d\\d"))
            return TextNode.valueOf(value.asText() + "T00:00:00");
        if (mayQuote && random.nextBoolean()) return TextNode.valueOf(value.asText());
        if (!value.isNumber() || value.isDouble() || type.equals(DataType.Scalar.NUMBER)) return value;
        return DecimalNode.valueOf(value.decimalValue().multiply(new BigDecimal("1.00")));
    }
}

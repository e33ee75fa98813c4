package io.chronik.schemas.json.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.json.graph.Pointer;
import io.chronik.schemas.json.graph.Subschema;
import java.util.List;

/// Compares the keywords of arrays. The positions of a tuple are treated like the properties of an object.
record ArrayRules(SchemaComparison comparison, Subschema reader, ValueSet written, Pointer at, JsonFindings findings) {
    void check() {
        int maxItems = writtenMaxItems();
        checkItems(maxItems);
        ScalarRules.checkMinimumSize(reader, written, "minItems", 0, at, findings);
        ScalarRules.checkMaximumSize(reader, written, "maxItems", maxItems, at, findings);
        if (maxItems > 1) ScalarRules.checkUnchanged(reader, written, "uniqueItems", at, findings);
        Subschema contains = reader.child("contains");
        if (contains != null && written.parts().stream().noneMatch(part -> impliesContains(part, contains))) {
            findings.stricter(at, "contains", "");
        }
    }

    private int writtenMaxItems() {
        int max = Integer.MAX_VALUE;
        for (JsonNode limit : written.assertions("maxItems")) max = Math.min(max, limit.intValue());
        for (Subschema part : written.parts()) {
            if (writtenRest(part).kinds().isEmpty()) {
                max = Math.min(max, part.list("prefixItems").size());
            }
        }
        return max;
    }

    private void checkItems(int maxItems) {
        List<Subschema> tuple = reader.list("prefixItems");
        Subschema rest = reader.childOrAnything(reader.child("items") != null ? "items" : "unevaluatedItems");
        int longestTuple = tuple.size();
        for (Subschema part : written.parts()) {
            longestTuple = Math.max(longestTuple, part.list("prefixItems").size());
        }
        // The position after the longest tuple stands for all later ones.
        for (int index = 0; index <= longestTuple && index < maxItems; index++) {
            Pointer place = index < longestTuple
                    ? at.child("items", index)
                    : at.child(index == 0 ? "items" : "additionalItems");
            ValueSet values = writtenAt(index);
            JsonFindings result = comparison.check(index < tuple.size() ? tuple.get(index) : rest, values, place);
            boolean addedToOpenTuple =
                    index < tuple.size() && values.parts().stream().allMatch(Subschema::acceptsAnything);
            if (!result.isCompatible() && addedToOpenTuple) reportAddedToOpenTuple(place);
            else findings.addAll(result);
        }
    }

    private void reportAddedToOpenTuple(Pointer place) {
        findings.problem(
                place,
                "only {reader} constrains this item, and the tuple in {writer} is open, so its data may have any value"
                        + " here",
                "Remove the item, or close tuples with \"additionalItems\": false from their first version on",
                "Keep the item");
    }

    private ValueSet writtenAt(int index) {
        return ValueSet.of(
                written.parts().stream()
                        .map(part -> index < part.list("prefixItems").size()
                                ? part.list("prefixItems").get(index)
                                : writtenRest(part))
                        .toList(),
                comparison.budget());
    }

    /// `unevaluatedItems` is only relied on where no other keyword can evaluate an item.
    private static Subschema writtenRest(Subschema part) {
        boolean unevaluated = part.child("items") == null
                && part.child("unevaluatedItems") != null
                && part.child("contains") == null
                && part.inPlace().isEmpty();
        return part.childOrAnything(unevaluated ? "unevaluatedItems" : "items");
    }

    private boolean impliesContains(Subschema part, Subschema contains) {
        Subschema given = part.child("contains");
        if (given == null) return false;
        if (part.assertion("minContains").asInt(1)
                < reader.assertion("minContains").asInt(1)) return false;
        JsonNode max = reader.assertion("maxContains");
        if (!max.isMissingNode()) {
            return part.assertion("maxContains").asInt(Integer.MAX_VALUE) <= max.intValue()
                    && comparison.equivalence().same(contains, given);
        }
        JsonFindings result = comparison.check(contains, comparison.valuesOf(given), at.child("contains"));
        if (result.isCompatible()) findings.addAll(result);
        return result.isCompatible();
    }
}

package io.chronik.schemas.json.graph;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A node in the graph of a linked schema: the keywords that constrain a value, as draft 2020-12 spells them. `$ref`
/// is an edge like any other, so the graph can have cycles. Equality is identity.
///
/// Only [SchemaLinker] and [Assertions] change a node, before the graph is published.
public final class Subschema {
    /// The keyword that stands for a `$ref` without a target, which only an imported schema can have.
    public static final String UNRESOLVED = "$unresolved";

    public static final Subschema ANYTHING = new Subschema(Pointer.ROOT);

    private final Pointer location;
    private final Set<ValueKind> kinds = EnumSet.allOf(ValueKind.class);
    private final Map<String, JsonNode> assertions = new TreeMap<>();
    private final Map<String, Subschema> children = new TreeMap<>();
    private final Map<String, List<Subschema>> lists = new TreeMap<>();
    private final Map<String, Map<String, Subschema>> maps = new TreeMap<>();
    private String format = "";
    private boolean hasDefault;
    private boolean isReferenced;

    Subschema(Pointer location) {
        this.location = location;
    }

    Pointer location() {
        return location;
    }

    /// What `type` allows. Empty for the schema `false`.
    public Set<ValueKind> kinds() {
        return Collections.unmodifiableSet(kinds);
    }

    /// The annotation `format`, which constrains nothing; empty if there is none.
    public String format() {
        return format;
    }

    public boolean hasDefault() {
        return hasDefault;
    }

    /// Whether a `$ref` leads here.
    public boolean isReferenced() {
        return isReferenced;
    }

    /// The keywords without subschemas, except `type`. `enum` and `const` are arrays of [JsonText#sorted] texts.
    public Map<String, JsonNode> assertions() {
        return Collections.unmodifiableMap(assertions);
    }

    /// The keywords with one subschema, such as `items`.
    public Map<String, Subschema> children() {
        return Collections.unmodifiableMap(children);
    }

    /// The keywords with an array of subschemas, such as `oneOf`.
    public Map<String, List<Subschema>> lists() {
        return Collections.unmodifiableMap(lists);
    }

    /// The keywords with named subschemas, such as `properties`.
    public Map<String, Map<String, Subschema>> maps() {
        return Collections.unmodifiableMap(maps);
    }

    /// A missing node if the keyword is absent.
    public JsonNode assertion(String keyword) {
        return assertions.getOrDefault(keyword, MissingNode.getInstance());
    }

    public @Nullable Subschema child(String keyword) {
        return children.get(keyword);
    }

    public Subschema childOrAnything(String keyword) {
        return children.getOrDefault(keyword, ANYTHING);
    }

    public List<Subschema> list(String keyword) {
        return lists.getOrDefault(keyword, List.of());
    }

    public Map<String, Subschema> map(String keyword) {
        return maps.getOrDefault(keyword, Map.of());
    }

    public boolean acceptsAnything() {
        return kinds.size() == ValueKind.values().length
                && assertions.isEmpty()
                && children.isEmpty()
                && lists.isEmpty()
                && maps.isEmpty();
    }

    /// The subschemas that a value must match as well: those of `$ref` and `allOf`.
    public List<Subschema> conjuncts() {
        List<Subschema> conjuncts = new ArrayList<>(list("allOf"));
        Subschema target = child("$ref");
        if (target != null) conjuncts.add(target);
        return conjuncts;
    }

    /// All subschemas that apply to the same value as this one, rather than to a property or an item.
    public List<Subschema> inPlace() {
        List<Subschema> inPlace = conjuncts();
        inPlace.addAll(list("anyOf"));
        inPlace.addAll(list("oneOf"));
        inPlace.addAll(map("dependentSchemas").values());
        for (String keyword : List.of("not", "if", "then", "else")) {
            Subschema child = child(keyword);
            if (child != null) inPlace.add(child);
        }
        return inPlace;
    }

    void restrictTo(Set<ValueKind> allowed) {
        kinds.retainAll(allowed);
    }

    void setFormat(String name) {
        format = name;
    }

    void markDefault() {
        hasDefault = true;
    }

    void putAssertion(String keyword, JsonNode value) {
        assertions.put(keyword, value);
    }

    void putChild(String keyword, Subschema child) {
        children.put(keyword, child);
        if (keyword.equals("$ref")) child.isReferenced = true;
    }

    void addToList(String keyword, Subschema child) {
        lists.computeIfAbsent(keyword, _ -> new ArrayList<>()).add(child);
    }

    void addToMap(String keyword, String name, Subschema child) {
        maps.computeIfAbsent(keyword, _ -> new TreeMap<>()).put(name, child);
    }
}

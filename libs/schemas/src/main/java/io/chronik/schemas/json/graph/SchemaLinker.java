package io.chronik.schemas.json.graph;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.Strictness;
import io.chronik.schemas.json.graph.ResourceIndex.Place;
import io.chronik.schemas.json.graph.ResourceIndex.Resource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/// Builds the [SchemaGraph] of a document and its references. It works from a queue, so that a long chain of `$ref`s
/// takes no stack.
public final class SchemaLinker {
    static final int MAX_SUBSCHEMAS = 100_000;
    private static final int MAX_PATTERN_WEIGHT = 200_000;

    /// The dynamic anchors that are in effect, each from the outermost resource that has it. `$dynamicRef` and
    /// `$recursiveRef` depend on them, so a subschema is linked once for each scope that reaches it. Most schemas
    /// have one scope.
    private static final class Scope {
        private final Map<String, Place> anchors;
        private final Map<Resource, Scope> entered = new HashMap<>();
        private final IdentityHashMap<JsonNode, Subschema> linked = new IdentityHashMap<>();

        private Scope(Map<String, Place> anchors) {
            this.anchors = anchors;
        }
    }

    private record Task(Place place, Scope scope, Subschema target) {
        JsonNode get(String keyword) {
            return place.json().path(keyword);
        }

        Draft draft() {
            return place.resource().draft();
        }
    }

    private final ResourceIndex index;
    private final Strictness strictness;
    private final Queue<Task> pending = new ArrayDeque<>();
    private final List<Subschema> all = new ArrayList<>();
    private final Map<String, SchemaPattern> patterns = new HashMap<>();
    private long size;
    private long patternWeight;

    private SchemaLinker(ResourceIndex index, Strictness strictness) {
        this.index = index;
        this.strictness = strictness;
    }

    public static SchemaGraph link(JsonNode document, Map<String, JsonNode> references, Strictness strictness)
            throws InvalidSchemaException {
        return new SchemaLinker(new ResourceIndex(document, references), strictness).link();
    }

    private SchemaGraph link() throws InvalidSchemaException {
        Subschema root = subschema(index.root(), new Scope(Map.of()));
        while (!pending.isEmpty()) fill(pending.remove());
        Map<Subschema, Integer> heights = new HashMap<>();
        for (Subschema subschema : all) inPlaceHeight(subschema, 0, heights);
        return new SchemaGraph(root, patterns);
    }

    private Subschema subschema(Place place, Scope outer) throws InvalidSchemaException {
        Scope scope = enter(outer, place);
        Subschema known = scope.linked.get(place.json());
        if (known != null) return known;
        grow(outer.anchors.isEmpty() ? 1 : copyWeight(place.json()), place);
        var subschema = new Subschema(place.pointer());
        scope.linked.put(place.json(), subschema);
        all.add(subschema);
        pending.add(new Task(place, scope, subschema));
        return subschema;
    }

    /// A copy for another scope costs as much as the original, including a long enum.
    private static int copyWeight(JsonNode json) {
        return 1 + JsonText.sorted(json).length() / 256 + JsonTreeReader.countValues(json) / 8;
    }

    private Scope enter(Scope outer, Place place) throws InvalidSchemaException {
        Map<String, Place> added = place.resource().dynamicAnchors();
        if (added.isEmpty()) return outer;
        Scope scope = outer.entered.get(place.resource());
        if (scope != null) return scope;
        grow(outer.anchors.size() + added.size(), place);
        Map<String, Place> anchors = new HashMap<>(added);
        anchors.putAll(outer.anchors);
        scope = anchors.size() == outer.anchors.size() ? outer : new Scope(anchors);
        outer.entered.put(place.resource(), scope);
        return scope;
    }

    private void grow(int count, Place place) throws InvalidSchemaException {
        size += count;
        if (size > MAX_SUBSCHEMAS) {
            throw new InvalidSchemaException(place.pointer() + ": the schema and its references have more than "
                    + MAX_SUBSCHEMAS + " subschemas. Split the schema");
        }
    }

    private void fill(Task task) throws InvalidSchemaException {
        JsonNode json = task.place().json();
        if (json.isBoolean() && !json.booleanValue()) task.target().restrictTo(Set.of());
        if (json.has("default")) task.target().markDefault();
        if (strictness == Strictness.STRICT) linkDefinitions(task);
        linkReferences(task);
        if (task.draft().ignoresSiblingsIn(json)) return;
        Assertions.copy(json, task.draft(), task.target());
        if (task.get("pattern").isTextual()) addPattern(task.get("pattern").textValue(), task, "pattern");
        linkObjectKeywords(task);
        linkArrayKeywords(task);
        for (String keyword : List.of("allOf", "anyOf", "oneOf")) linkList(task, keyword, keyword);
        linkChild(task, "not", "not");
        if (task.draft().isAtLeast(Draft.DRAFT_7) && isSchema(task.get("if"))) {
            for (String keyword : List.of("if", "then", "else")) linkChild(task, keyword, keyword);
        }
    }

    /// Finds the errors in definitions that nothing uses yet.
    private void linkDefinitions(Task task) throws InvalidSchemaException {
        for (String keyword : List.of("definitions", "$defs")) {
            for (var entry : task.get(keyword).properties()) {
                descend(task, entry.getValue(), task.place().pointer().child(keyword, entry.getKey()));
            }
        }
    }

    private void linkReferences(Task task) throws InvalidSchemaException {
        linkReference(task, "$ref");
        if (task.draft() == Draft.DRAFT_2019) linkReference(task, "$recursiveRef");
        if (task.draft() == Draft.DRAFT_2020) linkReference(task, "$dynamicRef");
    }

    private void linkReference(Task task, String keyword) throws InvalidSchemaException {
        if (!task.get(keyword).isTextual()) return;
        String ref = task.get(keyword).textValue();
        Optional<Place> found = index.find(task.place().resource(), ref);
        if (found.isEmpty() && strictness == Strictness.STRICT) {
            throw new InvalidSchemaException(task.place().pointer().child(keyword) + ": " + JsonText.quoted(ref)
                    + " is neither in this schema nor in its references. URLs and files are never fetched: register"
                    + " the target under a subject, and add a reference with this name");
        }
        if (found.isEmpty()) {
            task.target().putAssertion(Subschema.UNRESOLVED, task.get(keyword));
        } else if (keyword.equals("$ref")) {
            task.target().putChild("$ref", subschema(found.get(), task.scope()));
        } else {
            String anchor = ResourceIndex.fragment(ref);
            boolean dynamic = found.get().resource().dynamicAnchors().containsKey(anchor);
            Place place = dynamic ? task.scope().anchors.getOrDefault(anchor, found.get()) : found.get();
            var reference = new Subschema(task.place().pointer().child(keyword));
            reference.putChild("$ref", subschema(place, task.scope()));
            task.target().addToList("allOf", reference);
        }
    }

    private void linkObjectKeywords(Task task) throws InvalidSchemaException {
        linkMap(task, "properties", "properties");
        linkMap(task, "patternProperties", "patternProperties");
        for (String pattern : task.target().map("patternProperties").keySet()) {
            addPattern(pattern, task, "patternProperties");
        }
        linkChild(task, "additionalProperties", "additionalProperties");
        linkMap(task, "dependencies", "dependentSchemas");
        if (task.draft().isAtLeast(Draft.DRAFT_6)) linkChild(task, "propertyNames", "propertyNames");
        if (task.draft().isAtLeast(Draft.DRAFT_2019)) {
            linkMap(task, "dependentSchemas", "dependentSchemas");
            linkChild(task, "unevaluatedProperties", "unevaluatedProperties");
        }
    }

    private void linkArrayKeywords(Task task) throws InvalidSchemaException {
        if (task.get("items").isArray()) {
            linkList(task, "items", "prefixItems");
            linkChild(task, "additionalItems", "items");
        } else {
            if (task.draft() == Draft.DRAFT_2020) linkList(task, "prefixItems", "prefixItems");
            linkChild(task, "items", "items");
        }
        if (task.draft().isAtLeast(Draft.DRAFT_6)) linkChild(task, "contains", "contains");
        if (task.draft().isAtLeast(Draft.DRAFT_2019)) linkChild(task, "unevaluatedItems", "unevaluatedItems");
    }

    private void linkChild(Task task, String keyword, String linkedKeyword) throws InvalidSchemaException {
        if (!isSchema(task.get(keyword))) return;
        Pointer pointer = task.place().pointer().child(keyword);
        task.target().putChild(linkedKeyword, descend(task, task.get(keyword), pointer));
    }

    private void linkList(Task task, String keyword, String linkedKeyword) throws InvalidSchemaException {
        JsonNode list = task.get(keyword);
        for (int i = 0; list.isArray() && i < list.size(); i++) {
            Pointer pointer = task.place().pointer().child(keyword, i);
            task.target().addToList(linkedKeyword, descend(task, list.get(i), pointer));
        }
    }

    private void linkMap(Task task, String keyword, String linkedKeyword) throws InvalidSchemaException {
        for (var entry : task.get(keyword).properties()) {
            if (!isSchema(entry.getValue())) continue;
            Pointer pointer = task.place().pointer().child(keyword, entry.getKey());
            task.target().addToMap(linkedKeyword, entry.getKey(), descend(task, entry.getValue(), pointer));
        }
    }

    private Subschema descend(Task task, JsonNode json, Pointer pointer) throws InvalidSchemaException {
        return subschema(index.descend(task.place(), json, pointer), task.scope());
    }

    private static boolean isSchema(JsonNode json) {
        return json.isObject() || json.isBoolean();
    }

    private void addPattern(String text, Task task, String keyword) throws InvalidSchemaException {
        if (patterns.containsKey(text)) return;
        Pointer pointer = task.place().pointer().child(keyword);
        SchemaPattern pattern = SchemaPattern.compile(text);
        Optional<String> syntaxError = strictness == Strictness.STRICT ? pattern.syntaxError() : Optional.empty();
        if (syntaxError.isPresent()) {
            throw new InvalidSchemaException(
                    pointer + ": " + JsonText.quoted(text) + " is not a valid pattern: " + syntaxError.get());
        }
        patternWeight += pattern.weight();
        if (patternWeight > MAX_PATTERN_WEIGHT) {
            throw new InvalidSchemaException(pointer + ": the schema's patterns are too large in total. Use fewer"
                    + " patterns, and minLength and maxLength instead of counted repetitions");
        }
        patterns.put(text, pattern);
    }

    /// The longest chain of subschemas that apply to one value. A loop makes it endless.
    private static int inPlaceHeight(Subschema subschema, int depth, Map<Subschema, Integer> heights)
            throws InvalidSchemaException {
        Integer known = heights.get(subschema);
        int height = known == null ? 0 : known;
        if (depth + height > SchemaLimits.MAX_DEPTH) {
            throw new InvalidSchemaException(subschema.location() + ": $ref forms a loop, or a chain of more than "
                    + SchemaLimits.MAX_DEPTH + " schemas for one value. A recursive $ref must be under a keyword such"
                    + " as properties or items");
        }
        if (known != null) return known;
        for (Subschema child : subschema.inPlace()) {
            height = Math.max(height, 1 + inPlaceHeight(child, depth + 1, heights));
        }
        heights.put(subschema, height);
        return height;
    }
}

package io.chronik.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.SchemaLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The JSON of one schema, before Avro sees it: its nesting and its names are limited, and the place of each
/// type is known.
final class SchemaDocument {
    /// A type that is written out, not just named.
    record Definition(FieldPath path, JsonNode json) {
        /// Removes all but what makes this a valid type of the same name.
        void hollowOut() {
            if (json instanceof ObjectNode type) {
                type.retain("type", "name", "namespace", "fields", "symbols", "size", "items", "values");
            }
            for (JsonNode part : List.of(json, json.path("fields"), json.path("symbols"))) {
                if (part instanceof ArrayNode list) {
                    list.removeAll();
                }
            }
        }
    }

    /// A type that is given by its name.
    record Use(FieldPath path, String name, String namespace) {
        String fullName() {
            return SchemaDocument.fullName(name, namespace);
        }

        /// Avro also finds a type without a namespace from inside one.
        boolean isIn(Set<String> fullNames) {
            return fullNames.contains(fullName()) || fullNames.contains(name);
        }
    }

    private static final Set<String> PRIMITIVES =
            Set.of("null", "boolean", "int", "long", "float", "double", "bytes", "string");

    private final List<Definition> definitions = new ArrayList<>();
    private final Set<String> definedNames = new HashSet<>();
    private final List<Use> uses = new ArrayList<>();
    private final NameBudget budget;
    private final JsonNode root;

    private SchemaDocument(JsonNode json, NameBudget budget) throws InvalidSchemaException {
        this.budget = budget;
        root = visit(json, FieldPath.root(null), "", 0);
    }

    static SchemaDocument read(String text, NameBudget budget) throws InvalidSchemaException {
        return new SchemaDocument(AvroJson.readSchema(text), budget);
    }

    String text() {
        return root.toString();
    }

    List<Definition> definitionsInnermostFirst() {
        return definitions;
    }

    Set<String> definedNames() {
        return definedNames;
    }

    /// The names that are used where this document has not finished defining them: those of references, of recursive
    /// types, and of types that are defined later or not at all.
    List<Use> usesOfIncompleteTypes() {
        return uses;
    }

    /// Sorts everything whose order has no meaning: aliases, and the keys of objects.
    void sort() {
        for (Definition definition : definitions) {
            sortAliases(definition.json());
            definition.json().path("fields").forEach(SchemaDocument::sortAliases);
        }
        AvroJson.sortKeys(root);
    }

    /// Returns the JSON that Avro is to parse in the place of `type`.
    private JsonNode visit(JsonNode type, FieldPath path, String namespace, int depth) throws InvalidSchemaException {
        if (type.isTextual()) {
            Use use = new Use(path, type.asText(), namespace);
            if (!PRIMITIVES.contains(use.name())) {
                budget.add(path, use.fullName());
                if (!use.isIn(definedNames)) {
                    uses.add(use);
                }
            }
            return type;
        }
        FieldPath place = type.path("name").isTextual() ? path.named(simpleName(type)) : path;
        if (type instanceof ArrayNode union) {
            for (int i = 0; i < union.size(); i++) {
                union.set(i, visit(union.get(i), path, namespace, depth));
            }
        } else if (type instanceof ObjectNode object && type.path("type").isTextual()) {
            switch (type.path("type").asText()) {
                case "record", "error", "enum", "fixed" -> visitNamed(object, place, namespace, depth);
                case "array" -> visitChild(object, "items", path.items(), namespace, depth);
                case "map" -> visitChild(object, "values", path.values(), namespace, depth);
                default -> {
                    // Other implementations, and Avro before 1.12, take {"type": "Name"} for "Name".
                    if (!PRIMITIVES.contains(type.path("type").asText())) {
                        return visit(type.path("type"), path, namespace, depth);
                    }
                }
            }
        } else {
            throw new InvalidSchemaException(place + ": expected a type: a name in quotes, a union in brackets, or an"
                    + " object whose \"type\" is a name");
        }
        definitions.add(new Definition(place, type));
        return type;
    }

    private void visitNamed(ObjectNode type, FieldPath path, String enclosingNamespace, int depth)
            throws InvalidSchemaException {
        JsonNode stated = type.path("namespace");
        String fullName =
                fullName(type.path("name").asText(), stated.isTextual() ? stated.asText() : enclosingNamespace);
        budget.add(path, fullName);
        String namespace = fullName.substring(0, Math.max(0, fullName.lastIndexOf('.')));
        for (JsonNode alias : type.path("aliases")) {
            budget.add(path, fullName(alias.asText(), namespace));
        }
        for (JsonNode symbol : type.path("symbols")) {
            NameBudget.requireShort(path, symbol.asText());
        }
        for (JsonNode field : type.path("fields")) {
            NameBudget.requireShort(path, field.path("name").asText());
            if (field instanceof ObjectNode object) {
                visitChild(object, "type", path.field(field.path("name").asText()), namespace, depth);
            }
        }
        definedNames.add(namespace.isEmpty() ? simpleName(type) : fullName);
    }

    private void visitChild(ObjectNode parent, String key, FieldPath path, String namespace, int depth)
            throws InvalidSchemaException {
        if (depth >= SchemaLimits.MAX_DEPTH) {
            throw TypeGraph.tooDeep(path);
        }
        if (parent.has(key)) {
            parent.set(key, visit(parent.get(key), path, namespace, depth + 1));
        }
    }

    private static String fullName(String name, String namespace) {
        return name.contains(".") || namespace.isEmpty() ? name : namespace + "." + name;
    }

    private static String simpleName(JsonNode type) {
        String name = type.path("name").asText();
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private static void sortAliases(JsonNode owner) {
        if (owner.path("aliases") instanceof ArrayNode aliases) {
            List<JsonNode> sorted = aliases.valueStream()
                    .sorted(Comparator.comparing(JsonNode::asText))
                    .toList();
            aliases.removeAll().addAll(sorted);
        }
    }
}

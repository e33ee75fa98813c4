package io.chronik.schemas.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/// Generates schemas of draft 2020-12, small changes to them, and values. All draw on a few names, numbers and
/// strings, so that values often match and often just miss.
final class RandomSchemas {
    private static final String[] SCALARS = {
        "null", "true", "false", "-1", "0", "1", "2", "3", "4", "0.5", "1.5", "''", "'a'", "'b'", "'ab'", "'bab'"
    };
    private static final String[] NAMES = {"'a'", "'b'", "'ab'"};
    private static final String[] TYPES = {
        "'null'", "'boolean'", "'integer'", "'number'", "'string'", "'array'", "'object'"
    };
    private static final String[] PATTERNS = {"'^a'", "'^b'", "'b$'", "'^ab?'"};
    private static final String[][] FAMILIES = {
        {"type", "enum", "const", "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"},
        {"type", "minLength", "maxLength", "pattern", "default"},
        {
            "type",
            "items",
            "prefixItems",
            "minItems",
            "maxItems",
            "uniqueItems",
            "contains",
            "minContains",
            "maxContains",
            "unevaluatedItems"
        },
        {
            "type",
            "properties",
            "properties",
            "required",
            "additionalProperties",
            "patternProperties",
            "unevaluatedProperties",
            "allOf"
        },
        {
            "properties",
            "minProperties",
            "maxProperties",
            "propertyNames",
            "dependentRequired",
            "dependentSchemas",
            "required"
        },
        {"anyOf", "oneOf", "allOf", "not", "if", "then", "else", "unevaluatedProperties"}
    };

    private final Random random;

    RandomSchemas(long seed) {
        this.random = new Random(seed);
    }

    /// A schema is a map from keywords to text, schemas, or lists or maps of schemas.
    record Schema(Map<String, Object> keywords, int family, int depth) {
        @Override
        public String toString() {
            return print(keywords);
        }
    }

    Schema schema(int depth) {
        var schema = new Schema(new LinkedHashMap<>(), random.nextInt(depth == 0 ? 2 : FAMILIES.length), depth);
        for (int i = random.nextInt(depth + 2); i >= 0; i--) setKeyword(schema);
        return schema;
    }

    /// Sets or removes one keyword somewhere in `root`.
    void change(Schema root) {
        List<Schema> all = new ArrayList<>();
        collect(root, all);
        Schema schema = all.get(random.nextInt(all.size()));
        if (random.nextInt(3) == 0) schema.keywords().remove(pick(FAMILIES[schema.family()]));
        else setKeyword(schema);
    }

    String value(int depth) {
        int kind = depth == 0 ? 0 : random.nextInt(4);
        if (kind == 0) return pick(SCALARS);
        if (kind == 1) return "[" + TestSchemas.joined(random.nextInt(4), _ -> value(random.nextInt(depth))) + "]";
        Map<String, Object> members = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            members.put(pick("a", "b", "ab", "c"), value(random.nextInt(depth)));
        }
        return print(members);
    }

    private void setKeyword(Schema schema) {
        String keyword = pick(FAMILIES[schema.family()]);
        int depth = schema.depth() - 1;
        Object value = switch (keyword) {
            case "type" -> random.nextBoolean() ? pick(TYPES) : "[" + distinct(TYPES) + "]";
            case "enum" -> "[" + distinct(SCALARS) + "]";
            case "const", "default" -> pick(SCALARS);
            case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum" -> pick("0", "0.5", "1", "2");
            case "multipleOf" -> pick("0.5", "1", "2");
            case "pattern" -> pick(PATTERNS);
            case "uniqueItems" -> "true";
            case "required" -> "[" + distinct(NAMES) + "]";
            case "dependentRequired" -> "{" + pick(NAMES) + ":[" + distinct(NAMES) + "]}";
            case "properties" -> named(NAMES, depth, true);
            case "patternProperties" -> named(PATTERNS, depth, true);
            case "dependentSchemas" -> named(NAMES, depth, false);
            case "anyOf", "oneOf", "allOf", "prefixItems" ->
                random.nextBoolean() ? List.of(schema(depth)) : List.of(schema(depth), schema(depth));
            case "not", "if", "then", "else" -> schema(depth);
            case "items",
                    "contains",
                    "propertyNames",
                    "additionalProperties",
                    "unevaluatedProperties",
                    "unevaluatedItems" -> nested(depth);
            default -> pick("0", "1", "2");
        };
        schema.keywords().put(keyword, value);
    }

    private Object nested(int depth) {
        int choice = random.nextInt(8);
        return choice < 2 ? "false" : choice == 2 ? "{'$ref':'#'}" : schema(depth);
    }

    private Map<String, Object> named(String[] names, int depth, boolean nested) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < 2; i++) map.put(pick(names).replace("'", ""), nested ? nested(depth) : schema(depth));
        return map;
    }

    private String distinct(String[] choices) {
        String first = pick(choices);
        String second = pick(choices);
        return first.equals(second) ? first : first + "," + second;
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static void collect(Object node, List<Schema> all) {
        if (node instanceof Schema schema) {
            all.add(schema);
            collect(schema.keywords(), all);
        } else if (node instanceof Map<?, ?> map) {
            map.values().forEach(child -> collect(child, all));
        } else if (node instanceof List<?> list) {
            list.forEach(child -> collect(child, all));
        }
    }

    private static String print(Object node) {
        if (!(node instanceof Map<?, ?> map)) return node.toString();
        return map.entrySet().stream()
                .map(entry -> "'" + entry.getKey() + "':" + print(entry.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
    }
}

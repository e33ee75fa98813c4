package io.chronik.registry.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.schemas.InvalidSchemaException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A schema's `ruleSet`: a list of named rules for each phase of serialization.
public final class RuleSets {
    static final List<String> PHASES = List.of("migrationRules", "domainRules", "encodingRules");

    /// A rule's fields, in the order in which they are stored and hashed.
    private static final List<String> RULE_FIELDS = List.of(
            "name", "doc", "kind", "mode", "type", "tags", "params", "expr", "onSuccess", "onFailure", "disabled");

    private static final String ENABLE_AT = "enableAt";

    /// Clients parse these into enums, so another value would make the schema unreadable for them.
    private static final List<String> KINDS = List.of("TRANSFORM", "CONDITION");

    private static final List<String> MODES = List.of("UPGRADE", "DOWNGRADE", "UPDOWN", "WRITE", "READ", "WRITEREAD");

    private RuleSets() {}

    /// @param path names the value in error messages
    public static String canonical(JsonNode ruleSet, String path) throws InvalidSchemaException {
        Map<String, JsonNode> fields = ContractJson.fields(ruleSet, path);
        ObjectNode canonical = ContractJson.newObject();
        for (String phase : PHASES) {
            JsonNode rules = fields.get(phase);
            if (rules != null) canonical.set(phase, rules(rules, path + "." + phase));
        }
        JsonNode enableAt = fields.get(ENABLE_AT);
        if (enableAt != null) canonical.put(ENABLE_AT, ContractJson.string(enableAt, path + "." + ENABLE_AT));
        return ContractJson.write(canonical);
    }

    /// Combines layers. A later layer's rule replaces an earlier one with the same name.
    public static String merge(String... layers) {
        List<ObjectNode> ruleSets = Stream.of(layers).map(ContractJson::read).toList();
        ObjectNode merged = ContractJson.newObject();
        for (String phase : PHASES) {
            Map<String, JsonNode> byName = new LinkedHashMap<>();
            for (ObjectNode ruleSet : ruleSets) {
                ruleSet.path(phase).forEach(rule -> byName.put(rule.path("name").asText(), rule));
            }
            merged.putArray(phase).addAll(byName.values());
        }
        for (ObjectNode ruleSet : ruleSets) {
            if (ruleSet.has(ENABLE_AT)) merged.set(ENABLE_AT, ruleSet.get(ENABLE_AT));
        }
        return ContractJson.write(merged);
    }

    public static boolean hasRuleOfType(String ruleSet, String type) {
        ObjectNode parsed = ContractJson.read(ruleSet);
        return PHASES.stream()
                .flatMap(phase -> parsed.path(phase).valueStream())
                .anyMatch(rule -> rule.path("type").asText().equals(type));
    }

    private static ArrayNode rules(JsonNode rules, String path) throws InvalidSchemaException {
        if (!rules.isArray()) throw new InvalidSchemaException(path + " must be an array");
        ArrayNode canonical = JsonNodeFactory.instance.arrayNode();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < rules.size(); i++) {
            String rulePath = path + "[" + i + "]";
            ObjectNode rule = rule(ContractJson.fields(rules.get(i), rulePath), rulePath);
            String name = rule.path("name").asText();
            if (name.isEmpty() || !names.add(name)) {
                throw new InvalidSchemaException(rulePath + " needs a name that no other rule in the list has");
            }
            canonical.add(rule);
        }
        return canonical;
    }

    private static ObjectNode rule(Map<String, JsonNode> fields, String rulePath) throws InvalidSchemaException {
        ObjectNode rule = ContractJson.newObject();
        for (String name : RULE_FIELDS) {
            JsonNode value = fields.get(name);
            if (value == null) continue;
            String path = rulePath + "." + name;
            switch (name) {
                case "kind" -> rule.put(name, oneOf(KINDS, value, path));
                case "mode" -> rule.put(name, oneOf(MODES, value, path));
                case "tags" -> rule.set(name, ContractJson.stringSet(value, path));
                case "params" -> rule.set(name, ContractJson.stringMap(value, path));
                case "disabled" ->
                    rule.put(name, oneOf(List.of("true", "false"), value, path).equals("true"));
                default -> rule.put(name, ContractJson.string(value, path));
            }
        }
        return rule;
    }

    private static String oneOf(List<String> allowed, JsonNode value, String path) throws InvalidSchemaException {
        if (allowed.contains(value.asText())) return value.asText();
        throw new InvalidSchemaException(path + " must be one of " + String.join(", ", allowed));
    }
}

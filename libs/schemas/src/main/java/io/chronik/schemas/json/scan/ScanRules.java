package io.chronik.schemas.json.scan;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.json.graph.SchemaPattern;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.scan.PropertyTable.Property;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Compiles each subschema of one graph at most once, however many plans use it. Thread-safe.
final class ScanRules {
    private final Map<String, SchemaPattern> patterns;
    private final Map<Subschema, ScanRule> rules = new ConcurrentHashMap<>();
    private final Map<Subschema, List<ScalarChecks.Check>> checks = new ConcurrentHashMap<>();
    private final Map<Subschema, Optional<MemberShape>> objects = new ConcurrentHashMap<>();
    private final Map<Subschema, MemberShape> arrays = new ConcurrentHashMap<>();

    ScanRules(Map<String, SchemaPattern> patterns) {
        this.patterns = patterns;
    }

    ScanRule of(Subschema schema) {
        return rules.computeIfAbsent(schema, _ -> new ScanRule(schema, this));
    }

    List<ScalarChecks.Check> checksOf(Subschema schema) {
        return checks.computeIfAbsent(schema, _ -> ScalarChecks.of(schema, patterns));
    }

    /// Empty if the properties do not fit a [PropertyTable].
    Optional<MemberShape> objectShapeOf(Subschema schema) {
        return objects.computeIfAbsent(schema, this::objectShape);
    }

    MemberShape arrayShapeOf(Subschema schema) {
        return arrays.computeIfAbsent(
                schema,
                _ -> new MemberShape.OfArray(
                        schema.list("prefixItems").stream().map(this::of).toList(),
                        of(schema.childOrAnything("items")),
                        schema.assertion("minItems").asInt(0),
                        schema.assertion("maxItems").asInt(Integer.MAX_VALUE)));
    }

    private Optional<MemberShape> objectShape(Subschema schema) {
        Property additional = new Property(of(schema.childOrAnything("additionalProperties")), false);
        Map<String, Property> properties = new HashMap<>();
        schema.map("properties").forEach((name, child) -> properties.put(name, new Property(of(child), false)));
        for (JsonNode name : schema.assertion("required")) {
            ScanRule rule =
                    properties.getOrDefault(name.textValue(), additional).rule();
            properties.put(name.textValue(), new Property(rule, true));
        }
        return PropertyTable.of(properties)
                .map(table -> new MemberShape.OfObject(
                        table,
                        additional,
                        schema.assertion("minProperties").asInt(0),
                        schema.assertion("maxProperties").asInt(Integer.MAX_VALUE)));
    }
}

package io.chronik.schemas.json.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialect;
import io.chronik.schemas.json.graph.SchemaGraph;
import io.chronik.schemas.json.graph.SchemaPattern;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.UndecidableException;
import io.chronik.schemas.json.graph.ValueKind;
import io.chronik.schemas.json.graph.WorkBudget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Validates values against [Subschema]s with networknt's validator. Thread-safe.
public final class GraphValidator {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Dialect DIALECT = BoundedDialect.create();
    private static final SchemaRegistryConfig CONFIG = SchemaRegistryConfig.builder()
            .preloadSchema(false)
            .regularExpressionFactory(pattern -> value -> {
                ValidationRun run = ValidationRun.current();
                return run.validator().pattern(pattern).matches(value, run.budget());
            })
            .build();
    private static final SchemaRegistry LIBRARY =
            SchemaRegistry.withDialect(DIALECT, builder -> builder.schemaRegistryConfig(CONFIG));

    private final Map<String, SchemaPattern> patterns;
    private final Predicate<Subschema> isEntryPoint;
    private final SchemaContext context = new SchemaContext(DIALECT, LIBRARY);
    private final Map<Subschema, Schema> compiled = new ConcurrentHashMap<>();

    /// @param isEntryPoint the subschemas at which a validation can start or arrive by `$ref`. They are not compiled
    ///     into their parents, so that nothing is compiled twice.
    private GraphValidator(Map<String, SchemaPattern> patterns, Predicate<Subschema> isEntryPoint) {
        this.patterns = patterns;
        this.isEntryPoint = isEntryPoint;
    }

    public static GraphValidator forRoot(SchemaGraph graph) {
        return new GraphValidator(graph.patterns(), Subschema::isReferenced);
    }

    public static GraphValidator forAnySubschema(SchemaGraph first, SchemaGraph second) {
        Map<String, SchemaPattern> patterns = new HashMap<>(first.patterns());
        patterns.putAll(second.patterns());
        return new GraphValidator(patterns, _ -> true);
    }

    /// The first reason why `value` is not valid, or cannot be checked.
    public Optional<JsonViolation> firstViolation(Subschema schema, JsonNode value, WorkBudget budget) {
        var run = new ValidationRun(this, budget);
        try {
            return run.firstError(compiled(schema), value).map(JsonViolation::of);
        } catch (UndecidableException undecidable) {
            return Optional.of(new JsonViolation(
                    run.location(), "cannot be checked against the schema, because " + undecidable.getMessage()));
        }
    }

    /// @throws UndecidableException if `value` cannot be checked
    public boolean accepts(Subschema schema, JsonNode value, WorkBudget budget) {
        budget.spend(50);
        return new ValidationRun(this, budget)
                .firstError(compiled(schema), value)
                .isEmpty();
    }

    public SchemaPattern pattern(String text) {
        return Objects.requireNonNull(patterns.get(text));
    }

    /// Compiles up to the next `$ref`s, whose targets are compiled when a value first reaches them.
    Schema compiled(Subschema schema) {
        Schema known = compiled.get(schema);
        if (known != null) return known;
        return compiled.computeIfAbsent(schema, _ -> context.newSchema(SchemaLocation.DOCUMENT, toJson(schema), null));
    }

    private JsonNode childToJson(Subschema child) {
        if (!isEntryPoint.test(child) || child.kinds().isEmpty() || child.acceptsAnything()) return toJson(child);
        return NODES.objectNode().putPOJO("$ref", child);
    }

    private JsonNode toJson(Subschema schema) {
        if (schema.kinds().isEmpty()) return NODES.booleanNode(false);
        // As the keyword `true` it is charged to the budget. An empty object would be free.
        if (schema.acceptsAnything()) return NODES.booleanNode(true);
        ObjectNode json = NODES.objectNode();
        if (schema.kinds().size() < ValueKind.values().length) {
            List<String> names = ValueKind.typeNames(schema.kinds());
            if (names.size() == 1) json.put("type", names.getFirst());
            else names.forEach(json.putArray("type")::add);
        }
        json.setAll(schema.assertions());
        schema.children()
                .forEach((keyword, child) ->
                        json.set(keyword, keyword.equals("$ref") ? NODES.pojoNode(child) : childToJson(child)));
        schema.lists().forEach((keyword, list) -> {
            ArrayNode array = json.putArray(keyword);
            for (Subschema child : list) array.add(childToJson(child));
        });
        schema.maps().forEach((keyword, map) -> {
            ObjectNode object = json.putObject(keyword);
            map.forEach((name, child) -> object.set(name, childToJson(child)));
        });
        return json;
    }
}

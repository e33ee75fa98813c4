package io.chronik.registry.state;

import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// Collects the direct and indirect references of a schema, each name once and after those that it refers to.
///
/// Where two references have the same name, the schema's own wins over an indirect one, and otherwise the first.
final class Dependencies {
    /// The longest chain of references, which bounds the recursion.
    private static final int MAX_CHAIN = SchemaLimits.MAX_DEPTH;

    private final Function<SubjectVersion, Optional<Schema>> schemas;
    private final SchemaType type;
    private final Map<String, SubjectVersion> direct = new HashMap<>();
    private final Set<String> visited = new HashSet<>();
    private final List<SchemaSource.Dependency> found = new ArrayList<>();
    private final Set<SubjectName> subjects = new TreeSet<>();

    private Dependencies(Function<SubjectVersion, Optional<Schema>> schemas, SchemaType type) {
        this.schemas = schemas;
        this.type = type;
    }

    static List<SchemaSource.Dependency> of(
            Function<SubjectVersion, Optional<Schema>> schemas, String context, SchemaContent content)
            throws InvalidSchemaException {
        return content.references().isEmpty() ? List.of() : collect(schemas, context, content).found;
    }

    /// The subjects that the dependencies are versions of, in order.
    static Set<SubjectName> subjectsOf(
            Function<SubjectVersion, Optional<Schema>> schemas, String context, SchemaContent content)
            throws InvalidSchemaException {
        return collect(schemas, context, content).subjects;
    }

    private static Dependencies collect(
            Function<SubjectVersion, Optional<Schema>> schemas, String context, SchemaContent content)
            throws InvalidSchemaException {
        Dependencies dependencies = new Dependencies(schemas, content.type());
        for (SchemaReference reference : content.references()) {
            dependencies.direct.putIfAbsent(reference.name(), SubjectVersion.of(reference, context));
        }
        for (SchemaReference reference : content.references()) dependencies.visit(reference, context, 1);
        return dependencies;
    }

    private void visit(SchemaReference reference, String context, int depth) throws InvalidSchemaException {
        String name = reference.name();
        if (!visited.add(name)) return;
        if (depth > MAX_CHAIN) throw tooMany(name, "a chain of " + MAX_CHAIN + " references");
        if (visited.size() > SchemaLimits.MAX_DEPENDENCIES) {
            throw tooMany(name, SchemaLimits.MAX_DEPENDENCIES + " direct and indirect references");
        }
        SubjectVersion target = direct.getOrDefault(name, SubjectVersion.of(reference, context));
        Schema schema = resolve(name, target);
        subjects.add(target.subject());
        for (SchemaReference next : schema.content().references()) visit(next, schema.context(), depth + 1);
        found.add(new SchemaSource.Dependency(name, schema.content().text()));
    }

    private Schema resolve(String name, SubjectVersion target) throws InvalidSchemaException {
        Schema schema = schemas.apply(target)
                .orElseThrow(() -> new InvalidSchemaException(
                        "reference '%s' points to %s, which does not exist".formatted(name, target)));
        if (schema.content().type() != type) {
            throw new InvalidSchemaException("reference '%s' points to %s, whose type is %s instead of %s"
                    .formatted(name, target, schema.content().type(), type));
        }
        return schema;
    }

    private static InvalidSchemaException tooMany(String name, String limit) {
        return new InvalidSchemaException("reference '%s' exceeds the limit of %s".formatted(name, limit));
    }
}

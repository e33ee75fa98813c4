package io.chronik.admin.schema;

import io.chronik.protocol.Failure;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Fetches the direct and indirect references of a schema, within the limits of [SchemaLimits].
///
/// As in the registry, where two references have the same name, the schema's own wins over an indirect one, and
/// otherwise the first.
public final class ReferenceResolver {
    private final Function<SchemaReference, SchemaDefinition> versions;
    private final Map<String, SchemaReference> direct = new HashMap<>();
    private final Set<String> seenNames = new HashSet<>();
    private final List<SchemaSource.Dependency> dependencies = new ArrayList<>();
    private long totalChars;

    private ReferenceResolver(Function<SchemaReference, SchemaDefinition> versions) {
        this.versions = versions;
    }

    /// @param versions finds the schema of a reference with a qualified subject
    public static SchemaSource resolve(
            Function<SchemaReference, SchemaDefinition> versions, String subject, SchemaDefinition definition) {
        ReferenceResolver resolver = new ReferenceResolver(versions);
        for (SchemaReference reference : definition.references())
            resolver.direct.putIfAbsent(reference.name(), qualified(reference, subject));
        resolver.addReferencesOf(subject, definition);
        return new SchemaSource(definition.type(), definition.text(), resolver.dependencies);
    }

    private void addReferencesOf(String subject, SchemaDefinition definition) {
        for (SchemaReference reference : definition.references()) {
            if (!seenNames.add(reference.name())) continue;
            if (seenNames.size() > SchemaLimits.MAX_DEPENDENCIES || totalChars > SchemaLimits.MAX_TOTAL_BYTES)
                throw new Failure("the schema's references exceed the limit of " + SchemaLimits.MAX_DEPENDENCIES
                        + " schemas or " + SchemaLimits.MAX_TOTAL_BYTES + " bytes");
            SchemaReference chosen = direct.getOrDefault(reference.name(), qualified(reference, subject));
            SchemaDefinition dependency = fetch(chosen);
            totalChars += dependency.text().length();
            addReferencesOf(chosen.subject(), dependency);
            dependencies.add(new SchemaSource.Dependency(reference.name(), dependency.text()));
        }
    }

    private static SchemaReference qualified(SchemaReference reference, String referrer) {
        return new SchemaReference(
                reference.name(), Subjects.resolve(reference.subject(), referrer), reference.version());
    }

    private SchemaDefinition fetch(SchemaReference reference) {
        try {
            return versions.apply(reference);
        } catch (Failure e) {
            throw new Failure("reference " + reference.name() + ": " + e.getMessage(), e);
        }
    }
}

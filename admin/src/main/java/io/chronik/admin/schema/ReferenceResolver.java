package io.chronik.admin.schema;

import io.chronik.admin.Failure;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Fetches the direct and indirect references of a schema, within the limits of [SchemaLimits].
final class ReferenceResolver {
    private final RegistryClient client;
    private final Set<String> seenNames = new HashSet<>();
    private final List<SchemaSource.Dependency> dependencies = new ArrayList<>();
    private long totalChars;

    private ReferenceResolver(RegistryClient client) {
        this.client = client;
    }

    static SchemaSource resolve(RegistryClient client, String subject, SchemaDefinition definition) {
        ReferenceResolver resolver = new ReferenceResolver(client);
        resolver.addReferencesOf(subject, definition);
        return new SchemaSource(definition.type(), definition.text(), resolver.dependencies);
    }

    private void addReferencesOf(String subject, SchemaDefinition definition) {
        for (SchemaReference reference : definition.references()) {
            if (!seenNames.add(reference.name())) continue;
            if (seenNames.size() > SchemaLimits.MAX_DEPENDENCIES || totalChars > SchemaLimits.MAX_TOTAL_BYTES)
                throw new Failure("the schema's references exceed the limit of " + SchemaLimits.MAX_DEPENDENCIES
                        + " schemas or " + SchemaLimits.MAX_TOTAL_BYTES + " bytes");
            String referenced = Subjects.resolve(reference.subject(), subject);
            SchemaDefinition dependency = fetch(referenced, reference);
            totalChars += dependency.text().length();
            addReferencesOf(referenced, dependency);
            dependencies.add(new SchemaSource.Dependency(reference.name(), dependency.text()));
        }
    }

    private SchemaDefinition fetch(String subject, SchemaReference reference) {
        try {
            return client.version(subject, Integer.toString(reference.version()), true)
                    .definition();
        } catch (Failure e) {
            throw new Failure("reference " + reference.name() + ": " + e.getMessage(), e);
        }
    }
}

package io.chronik.admin.schema;

import io.chronik.base.SchemaBinding;
import io.chronik.schemas.wire.SchemaId;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Looks up the ids of a topic's records in its own context.
///
/// If a subject names no context and lacks an id, the registry tries the subjects of that name in all others, as
/// Confluent's deserializers expect. That is right for a context into which a restore has put the topic's schemas,
/// and for a topic that has nothing in the default context.
///
/// @param scope see [SchemaBinding#scopeOfIds]
record BoundIds(RegistryClient client, String scope, BooleanSupplier acceptsAnyContext) {
    SchemaDefinition schema(SchemaId id) {
        RegistryClient.Located found = client.locate(id, scope);
        return found.subject().filter(this::isGuessed).isPresent()
                ? client.schema(id, exactScope(id))
                : found.definition();
    }

    List<RegistryQueries.Usage> usages(SchemaId id) {
        List<RegistryQueries.Usage> found = client.usages(id, scope);
        return id instanceof SchemaId.Id && found.stream().anyMatch(usage -> isGuessed(usage.subject()))
                ? client.usages(id, exactScope(id))
                : found;
    }

    /// The subject that a restore has put apart, as it would be named in the default context.
    static Optional<String> restoredAs(String subject) {
        String context = Subjects.contextOf(subject);
        return context.startsWith(":" + SchemaBinding.RESTORED_CONTEXT)
                ? Optional.of(subject.substring(context.length()))
                : Optional.empty();
    }

    /// Also true if an alias has led to the subject, which the exact scope then does again.
    private boolean isGuessed(String subject) {
        return !scope.startsWith(":.")
                && !Subjects.contextOf(subject).isEmpty()
                && restoredAs(subject).isEmpty()
                && !acceptsAnyContext.getAsBoolean();
    }

    private String exactScope(SchemaId id) {
        return client.contexts().stream()
                .map(context -> context + scope)
                .filter(subject -> restoredAs(subject).isPresent())
                .filter(subject -> client.usages(id, subject).stream()
                        .anyMatch(usage -> usage.subject().equals(subject)))
                .findFirst()
                .orElse(":.:" + scope);
    }
}

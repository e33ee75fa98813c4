package io.chronik.admin.schema;

import io.chronik.base.SchemaBinding;
import io.chronik.schemas.wire.SchemaId;
import java.util.List;
import java.util.Optional;

/// Looks up the ids of a topic's records in its own context.
///
/// If a subject names no context and lacks an id, the registry tries the subjects of that name in all others, as
/// Confluent's deserializers expect. That is right only for a context into which a restore has put the topic's schemas.
///
/// @param scope see [SchemaBinding#scopeOfIds]
/// @param acceptsAnyContext as releases did that knew no binding
record TopicIds(RegistryClient client, String scope, boolean acceptsAnyContext) {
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
        return !acceptsAnyContext
                && !scope.startsWith(":.")
                && !Subjects.contextOf(subject).isEmpty()
                && restoredAs(subject).isEmpty();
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

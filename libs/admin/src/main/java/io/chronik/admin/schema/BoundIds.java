package io.chronik.admin.schema;

import io.chronik.base.SchemaBinding;
import io.chronik.protocol.Failure;
import io.chronik.schemas.wire.SchemaId;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Looks up the ids of a topic's records in its own context.
///
/// If a subject names no context and lacks an id, the registry tries the subjects of that name in all others, as
/// Confluent's deserializers expect. That is right for a context into which a restore has put the topic's schemas,
/// and for a topic that has nothing in the default context. If the default context has the id too, and either schema
/// could be the record's, the lookup fails until a setting decides.
///
/// @param binding empty for the default context
/// @param isSettled whether a setting names the context
/// @param acceptsAnyContext whether neither a setting nor a subject of its name puts the topic in the default context
/// @param restoredContexts those that belong to the topic; empty for all
record BoundIds(
        RegistryClient client,
        Optional<SchemaBinding> binding,
        boolean isSettled,
        BooleanSupplier acceptsAnyContext,
        Optional<List<String>> restoredContexts) {
    SchemaDefinition schema(SchemaId id) {
        RegistryClient.Located found = client.locate(id, scope());
        return found.subject()
                .filter(this::isGuessed)
                .flatMap(guess -> exactScope(id, guess))
                .map(exact -> client.schema(id, exact))
                .orElse(found.definition());
    }

    List<RegistryQueries.Usage> usages(SchemaId id) {
        List<RegistryQueries.Usage> found = client.usages(id, scope());
        if (!(id instanceof SchemaId.Id)) return found;
        return found.stream()
                .map(RegistryQueries.Usage::subject)
                .filter(this::isGuessed)
                .findFirst()
                .flatMap(guess -> exactScope(id, guess))
                .map(exact -> client.usages(id, exact))
                .orElse(found);
    }

    /// See [SchemaBinding#scopeOfIds].
    String scope() {
        return binding.map(SchemaBinding::scopeOfIds).orElse("");
    }

    /// The subject that a restore has put apart for this topic, as it would be named in the default context.
    Optional<String> restoredAs(String subject) {
        String context = Subjects.contextOf(subject);
        return Subjects.isRestoredContext(context, restoredContexts)
                ? Optional.of(subject.substring(context.length()))
                : Optional.empty();
    }

    /// Whether the subject is guessed. That is also true if an alias has led to it, which the exact scope then does
    /// again.
    private boolean isGuessed(String subject) {
        return binding.isPresent()
                && !scope().startsWith(":.")
                && !Subjects.contextOf(subject).isEmpty()
                && restoredAs(subject).isEmpty();
    }

    /// Empty if the registry's guess holds.
    private Optional<String> exactScope(SchemaId id, String guess) {
        Optional<String> restored = client.contexts().stream()
                .map(context -> context + scope())
                .filter(subject -> restoredAs(subject).isPresent())
                .filter(subject -> subjectsWith(id, subject).contains(subject))
                .findFirst();
        if (restored.isPresent()) return restored;
        String exact = ":.:" + scope();
        if (isSettled) return Optional.of(exact);
        List<String> subjects = subjectsWith(id, exact);
        if (subjects.stream().anyMatch(subject -> subject.equals(guess) || isNamedAfterTopic(subject)))
            return Optional.of(exact);
        boolean isUnbound = acceptsAnyContext.getAsBoolean();
        if (!subjects.isEmpty()) {
            SchemaDefinition here = client.schema(id, exact);
            boolean mayBeMeant =
                    !isUnbound || subjects.stream().anyMatch(subject -> Subjects.mayBeNamedAfterRecord(subject, here));
            if (mayBeMeant && !here.equals(client.schema(id, guess))) throw ambiguous(subjects.getFirst(), guess);
        }
        return isUnbound ? Optional.empty() : Optional.of(exact);
    }

    private boolean isNamedAfterTopic(String subject) {
        return binding.stream()
                .flatMap(bound -> bound.prefixes().stream())
                .anyMatch(prefix -> subject.startsWith(prefix) && subject.indexOf('-', prefix.length()) < 0);
    }

    private List<String> subjectsWith(SchemaId id, String scope) {
        return client.usages(id, scope).stream()
                .map(RegistryQueries.Usage::subject)
                .toList();
    }

    private static Failure ambiguous(String subject, String guess) {
        return RegistryError.conflict("it is one schema in the subject " + subject + " and another in " + guess
                + "; set " + SchemaBinding.CONTEXT + " on the topic, where . is the default context");
    }
}

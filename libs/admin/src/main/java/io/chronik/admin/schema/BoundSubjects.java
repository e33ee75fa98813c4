package io.chronik.admin.schema;

import io.chronik.base.SchemaBinding;
import io.chronik.protocol.Failure;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.wire.SchemaId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds the schemas and subjects of one topic through its [SchemaBinding]. Every reader and writer of records does
/// so. It asks for the binding and for each alias once, on first use, so an object is one view of them. Every method
/// throws a [Failure]. As thread-safe as the client's transport.
public final class BoundSubjects {
    private final RegistryClient client;
    private final String topic;
    private final Map<String, Optional<String>> targets = new ConcurrentHashMap<>();
    private volatile @Nullable Map<String, String> settings;

    /// @param topic empty for the default context
    public BoundSubjects(RegistryClient client, String topic) {
        this.client = client;
        this.topic = topic;
    }

    /// The topic as releases read it that knew no binding.
    public static BoundSubjects ignoringSettings(RegistryClient client, String topic) {
        BoundSubjects subjects = new BoundSubjects(client, topic);
        subjects.settings = Map.of();
        return subjects;
    }

    RegistryClient client() {
        return client;
    }

    public SchemaBinding binding(RecordPart part) {
        return switch (part) {
            case KEY -> SchemaBinding.ofKeys(topic, settings());
            case VALUE -> SchemaBinding.ofValues(topic, settings());
        };
    }

    /// The schema that `id` means in a record of the topic.
    public SchemaSource source(RecordPart part, SchemaId id) {
        String scope = topic.isEmpty() ? "" : binding(part).scopeOfIds();
        SchemaDefinition definition = client.schema(id, id instanceof SchemaId.Guid ? target(scope) : scope);
        return client.source(definition.references().isEmpty() ? scope : target(scope), definition);
    }

    /// Empty if the registry does not have the schema, or does not give it to the user.
    public Optional<SchemaSource> findSource(RecordPart part, SchemaId id) {
        try {
            return Optional.of(source(part, id));
        } catch (Failure e) {
            if (RegistryError.isOutage(e)) throw e;
            return Optional.empty();
        }
    }

    /// Describes an id for which [#source] has got the status 404.
    public String absence(RecordPart part) {
        String context = binding(part).context();
        return context.equals(SchemaBinding.DEFAULT_CONTEXT)
                ? "not in the registry"
                : "not in the topic's schema context " + context;
    }

    /// The last version that has this schema, in the first of the topic's subjects that has it.
    public Optional<RegistryQueries.Usage> usage(RecordPart part, SchemaId id, Optional<String> recordName) {
        SchemaBinding binding = binding(part);
        List<RegistryQueries.Usage> usages = client.usages(id, binding.scopeOfIds());
        for (String subject : binding.subjectsToRead(recordName)) {
            String target = target(subject);
            Optional<RegistryQueries.Usage> found = last(
                            target.equals(subject) ? usages : client.usages(id, subject), target::equals)
                    // The registry looks in other contexts for a subject that names none.
                    .or(() -> last(usages, other -> other.endsWith(":" + subject)));
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    private static Optional<RegistryQueries.Usage> last(List<RegistryQueries.Usage> usages, Predicate<String> isIn) {
        return usages.stream()
                .filter(usage -> isIn.test(usage.subject()))
                .max(Comparator.comparingInt(RegistryQueries.Usage::version));
    }

    /// The subject that is named after the topic. Of two, it is the first that exists, or else the topic's own.
    public String subject(RecordPart part) {
        List<String> subjects = binding(part).topicSubjects();
        return subjects.size() > 1 && find(subjects.getFirst()).isPresent() ? subjects.getFirst() : subjects.getLast();
    }

    /// Whether the [#subject] has a version that the user may read.
    public boolean exists(RecordPart part) {
        return find(subject(part)).isPresent();
    }

    /// The topic's settings that its binding follows from.
    public Map<String, String> settings() {
        Map<String, String> known = settings;
        if (known == null) {
            known = topic.isEmpty() ? Map.of() : client.bindingSettings(topic);
            settings = known;
        }
        return known;
    }

    /// The latest version of the subject that is named after the topic.
    public Optional<SchemaVersion> latest(RecordPart part) {
        return client.findLatest(subject(part));
    }

    /// Whether a key that starts like the prefix of this schema has it. Keys are often binary numbers, which can look
    /// like a prefix. So a subject for keys must exist, or the schema must be registered under its record's name.
    public boolean isKeySchema(SchemaId id, ParsedSchema schema) {
        return exists(RecordPart.KEY)
                || usage(RecordPart.KEY, id, schema.recordName(List.of())).isPresent();
    }

    /// The subject that has the versions of `subject`, which is another one if that is an alias.
    String target(String subject) {
        return subject.equals(Subjects.contextOf(subject)) || subject.equals(":.:")
                ? subject
                : find(subject).orElse(subject);
    }

    /// Empty if it has no versions that the user may read.
    private Optional<String> find(String subject) {
        return targets.computeIfAbsent(subject, _ -> {
            try {
                return Optional.of(
                        client.version(subject, RegistryClient.LATEST, true).subject());
            } catch (Failure e) {
                if (RegistryError.hasStatus(e, 404) || RegistryError.hasStatus(e, 403)) return Optional.empty();
                throw e;
            }
        });
    }
}

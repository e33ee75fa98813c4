package io.chronik.admin.schema;

import io.chronik.admin.carrier.BindingRequest.Binding;
import io.chronik.base.SchemaBinding;
import io.chronik.protocol.Failure;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.wire.SchemaId;
import java.util.ArrayList;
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
    private final boolean ignoresSettings;
    private volatile @Nullable Binding ofTopic;
    private volatile @Nullable Boolean hasContexts;

    /// @param topic empty for the default context
    public BoundSubjects(RegistryClient client, String topic) {
        this(client, topic, false);
    }

    private BoundSubjects(RegistryClient client, String topic, boolean ignoresSettings) {
        this.ignoresSettings = ignoresSettings;
        this.client = client;
        this.topic = topic;
    }

    /// The topic as releases read it that knew no binding.
    public static BoundSubjects ignoringSettings(RegistryClient client, String topic) {
        return new BoundSubjects(client, topic, true);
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
        BoundIds ids = ids(part);
        String scope = ids.scope();
        SchemaDefinition definition = id instanceof SchemaId.Guid || ignoresSettings
                ? client.schema(id, id instanceof SchemaId.Guid ? target(scope) : scope)
                : ids.schema(id);
        return client.source(definition.references().isEmpty() ? scope : target(scope), definition);
    }

    private BoundIds ids(RecordPart part) {
        return new BoundIds(
                client,
                topic.isEmpty() ? Optional.empty() : Optional.of(binding(part)),
                settings().containsKey(SchemaBinding.CONTEXT),
                () -> isUnbound(part),
                ofTopic().restoredContexts());
    }

    /// Whether nothing says that the topic is in the default context: neither a setting, nor a subject of its name.
    private boolean isUnbound(RecordPart part) {
        return ignoresSettings
                || (!settings().containsKey(SchemaBinding.CONTEXT)
                        && binding(part).topicSubjects().stream()
                                .allMatch(subject -> find(subject).isEmpty()));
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
        if (!context.equals(SchemaBinding.DEFAULT_CONTEXT)) return "not in the topic's schema context " + context;
        return hasContexts()
                ? "not in the default schema context (" + SchemaBinding.CONTEXT + " gives the topic another)"
                : "not in the registry";
    }

    private boolean hasContexts() {
        Boolean known = hasContexts;
        try {
            if (known == null) known = !client.contexts().isEmpty();
        } catch (Failure _) {
            // It only words a message.
            known = false;
        }
        hasContexts = known;
        return known;
    }

    /// The versions that have the schema which `id` means in a record of the topic, in any subject.
    public List<RegistryQueries.Usage> usages(RecordPart part, SchemaId id) {
        return ignoresSettings
                ? client.usages(id, ids(part).scope())
                : ids(part).usages(id);
    }

    /// The last version that has this schema, in the first of the topic's subjects that has it.
    public Optional<RegistryQueries.Usage> usage(RecordPart part, SchemaId id, Optional<String> recordName) {
        List<RegistryQueries.Usage> usages = usages(part, id);
        for (String subject : binding(part).subjectsToRead(recordName)) {
            Optional<RegistryQueries.Usage> found = last(usages, target(subject)::equals)
                    .or(() -> last(
                            usages,
                            other -> other.endsWith(":" + subject)
                                    && (ids(part).restoredAs(other).isPresent() || isUnbound(part))));
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    private static Optional<RegistryQueries.Usage> last(List<RegistryQueries.Usage> usages, Predicate<String> isIn) {
        return usages.stream()
                .filter(usage -> isIn.test(usage.subject()))
                .max(Comparator.comparingInt(RegistryQueries.Usage::version));
    }

    /// The subjects in which the versions of this one go on, because the topic has got other names or was restored.
    List<String> successors(RecordPart part, String subject) {
        SchemaBinding binding = binding(part);
        Optional<String> restored =
                ids(part).restoredAs(subject).filter(_ -> binding.context().equals(SchemaBinding.DEFAULT_CONTEXT));
        List<String> next = new ArrayList<>(restored.stream().toList());
        List<String> prefixes = binding.prefixes();
        for (int i = 0; i < prefixes.size() - 1; i++) {
            String named = binding.topicSubjects().get(i);
            String name = target(named).equals(subject) ? named : restored.orElse(subject);
            // Of `orders` and `orders-new`, the subject `orders-new-value` belongs to the second.
            if (!name.startsWith(prefixes.get(i))
                    || name.indexOf('-', prefixes.get(i).length()) >= 0) continue;
            String suffix = name.substring(prefixes.get(i).length());
            prefixes.subList(i + 1, prefixes.size()).forEach(prefix -> next.add(prefix + suffix));
            break;
        }
        return next.stream()
                .flatMap(name -> find(name).stream())
                .filter(found -> !found.equals(subject))
                .distinct()
                .toList();
    }

    /// The subject that is named after the topic. Of several, it is the first with a live version, unless a later one
    /// has gone on to a schema which that lacks.
    public String subject(RecordPart part) {
        List<String> subjects = binding(part).topicSubjects();
        if (subjects.size() == 1) return subjects.getFirst();
        return subjects.stream()
                .filter(subject -> find(subject).isPresent())
                .reduce((earlier, later) -> hasGoneOn(later, earlier)
                                || client.findLatest(target(earlier)).isEmpty()
                        ? later
                        : earlier)
                .orElse(subjects.getLast());
    }

    private boolean hasGoneOn(String later, String earlier) {
        return client.findLatest(target(later))
                .filter(latest -> client.usages(new SchemaId.Id(latest.id()), latest.subject()).stream()
                        .noneMatch(usage -> usage.subject().equals(target(earlier))))
                .isPresent();
    }

    /// The subjects that are named after the topic, oldest first, with aliases resolved.
    List<String> targets(RecordPart part) {
        return binding(part).topicSubjects().stream().map(this::target).toList();
    }

    /// Whether the [#subject] has a version that the user may read.
    public boolean exists(RecordPart part) {
        return find(subject(part)).isPresent();
    }

    /// Whether the user may read any subject that is named after the topic, in any context and by any strategy.
    public boolean hasAnySubject() {
        List<String> names = binding(RecordPart.VALUE).names();
        return client.subjects(true).stream()
                .map(subject -> subject.substring(Subjects.contextOf(subject).length()))
                .anyMatch(subject -> names.contains(subject.substring(0, Math.max(subject.lastIndexOf('-'), 0))));
    }

    /// The topic's settings that its binding follows from.
    public Map<String, String> settings() {
        return ofTopic().settings();
    }

    /// The restored contexts that the topic lists, and those of its ids that exist.
    public List<String> restoredContexts() {
        List<String> listed = SchemaBinding.restoredContexts(settings(), List.of());
        return ofTopic().restoredContexts().orElse(List.of()).stream()
                .filter(context -> listed.contains(context) || client.contexts().contains(":" + context + ":"))
                .toList();
    }

    private Binding ofTopic() {
        Binding known = ofTopic;
        if (known == null) {
            known = topic.isEmpty() || ignoresSettings ? Binding.NONE : client.binding(topic);
            ofTopic = known;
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
    private String target(String subject) {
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

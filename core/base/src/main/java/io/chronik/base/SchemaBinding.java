package io.chronik.base;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Where the schema registry has the schemas of a topic's keys, or of its values. It follows from the topic's settings,
/// and nothing else derives a subject from a topic's name. Any of the subjects can be an alias, which the registry
/// resolves.
///
/// @param context starts with a dot
/// @param names what the subjects are named after: those in [#BASE_NAME], oldest first, and the topic's name
/// @param part `key` or `value`
public record SchemaBinding(String context, List<String> names, String part, Strategy strategy) {
    public static final String CONTEXT = "chronik.schema.validation.context";
    public static final String BASE_NAME = "chronik.schema.subject.base";
    public static final String RESTORED_CONTEXTS = "chronik.schema.restored.contexts";
    public static final String DEFAULT_CONTEXT = ".";

    /// Followed by a topic's id, this is the name of the context into which its restore puts its schemas if their ids
    /// are taken. A topic of the default context also finds its subjects in those that are [its
    /// own][#restoredContexts].
    public static final String RESTORED_CONTEXT = ".restored-";

    /// The topic settings that a binding follows from.
    public static final List<String> SETTINGS = List.of(
            CONTEXT,
            BASE_NAME,
            RESTORED_CONTEXTS,
            "chronik.key.subject.name.strategy",
            "confluent.key.subject.name.strategy",
            "chronik.value.subject.name.strategy",
            "confluent.value.subject.name.strategy");

    /// How the subject is named, with the name of Confluent's class for it.
    public enum Strategy {
        TOPIC(".TopicNameStrategy"),
        RECORD(".RecordNameStrategy"),
        TOPIC_RECORD(".TopicRecordNameStrategy");

        private final String classSuffix;

        Strategy(String classSuffix) {
            this.classSuffix = classSuffix;
        }

        /// Takes a valid value of Chronik's setting or of Confluent's.
        public static Strategy parse(String value) {
            for (Strategy strategy : values()) if (value.endsWith(strategy.classSuffix)) return strategy;
            return valueOf(value.toUpperCase(Locale.ROOT).replace('-', '_'));
        }
    }

    /// @param settings the topic's configs, each of which is valid
    public static SchemaBinding ofKeys(String topic, Map<String, String> settings) {
        return of(topic, "key", settings);
    }

    /// @param settings the topic's configs, each of which is valid
    public static SchemaBinding ofValues(String topic, Map<String, String> settings) {
        return of(topic, "value", settings);
    }

    private static SchemaBinding of(String topic, String part, Map<String, String> settings) {
        String context = find(settings, CONTEXT).orElse(DEFAULT_CONTEXT);
        return new SchemaBinding(
                context.startsWith(".") ? context : "." + context,
                namesOf(topic, settings),
                part,
                find(settings, "chronik." + part + ".subject.name.strategy")
                        .or(() -> find(settings, "confluent." + part + ".subject.name.strategy"))
                        .map(Strategy::parse)
                        .orElse(Strategy.TOPIC));
    }

    private static Optional<String> find(Map<String, String> settings, String name) {
        return Optional.ofNullable(settings.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    /// The [#BASE_NAME] that a topic needs under a new name to keep its subjects. Empty if it needs none.
    public static Optional<String> baseNameAfterRename(String from, String to, Map<String, String> settings) {
        return baseNameOf(to, namesOf(from, settings));
    }

    /// The [#BASE_NAME] that gives `topic` the subjects of `names`. A name that it gets back keeps its place.
    public static Optional<String> baseNameOf(String topic, List<String> names) {
        boolean endsWithOwn = !names.isEmpty() && names.getLast().equals(topic);
        List<String> bases = endsWithOwn ? names.subList(0, names.size() - 1) : names;
        return bases.isEmpty() ? Optional.empty() : Optional.of(String.join(",", bases));
    }

    private static List<String> namesOf(String topic, Map<String, String> settings) {
        return Stream.concat(listed(settings, BASE_NAME), Stream.of(topic))
                .distinct()
                .toList();
    }

    /// The restored contexts that belong to a topic, if they exist: those in its settings, and those of its `ids`.
    public static List<String> restoredContexts(Map<String, String> settings, List<?> ids) {
        return Stream.concat(listed(settings, RESTORED_CONTEXTS), ids.stream().map(id -> RESTORED_CONTEXT + id))
                .distinct()
                .toList();
    }

    private static Stream<String> listed(Map<String, String> settings, String name) {
        return find(settings, name).stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(String::strip);
    }

    /// The subjects of [Strategy#TOPIC]. Like all subjects here, they have the prefix of a context other than the
    /// default.
    public List<String> topicSubjects() {
        return subjects(Strategy.TOPIC, Optional.empty()).toList();
    }

    /// The subjects of which one has the schema of a valid record. Empty if that needs a name and it has none.
    public List<String> subjects(Optional<String> recordName) {
        return subjects(strategy, recordName).toList();
    }

    private Stream<String> subjects(Strategy by, Optional<String> recordName) {
        Stream<String> unqualified = switch (by) {
            case TOPIC -> names.stream().map(name -> name + "-" + part);
            case RECORD -> recordName.stream();
            case TOPIC_RECORD ->
                recordName.stream().flatMap(record -> names.stream().map(name -> name + "-" + record));
        };
        return unqualified.map(this::qualified);
    }

    /// The subjects in which readers look for a schema, in order. Without validation, a producer can use any strategy.
    public List<String> subjectsToRead(Optional<String> recordName) {
        return Stream.of(strategy, Strategy.TOPIC, Strategy.TOPIC_RECORD, Strategy.RECORD)
                .flatMap(by -> subjects(by, recordName))
                .distinct()
                .toList();
    }

    /// What the subjects that are named after the topic start with.
    public List<String> prefixes() {
        return names.stream().map(name -> qualified(name + "-")).toList();
    }

    /// The subject or the context to look up an id in. A subject's alias can lead to a context with ids of its own.
    public String scopeOfIds() {
        return strategy == Strategy.TOPIC ? topicSubjects().getFirst() : ":" + context + ":";
    }

    private String qualified(String name) {
        return context.equals(DEFAULT_CONTEXT) ? name : ":" + context + ":" + name;
    }
}

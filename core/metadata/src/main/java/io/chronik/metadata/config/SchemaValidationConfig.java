package io.chronik.metadata.config;

import io.chronik.base.SchemaBinding;
import io.chronik.base.SchemaBinding.Strategy;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;

/// How a topic's records are validated against the schema registry. The registry's module declares these settings
/// and acts on them. They are resolved here, because the controller must reject contradictory ones.
///
/// @param rejects false if invalid records are only counted and logged
public record SchemaValidationConfig(Rule key, Rule value, boolean rejects) {
    private static final String ACTION = "chronik.schema.validation.action";

    private static final Names KEY = new Names(
            "chronik.key.schema.validation",
            "confluent.key.schema.validation",
            "chronik.key.subject.name.strategy",
            "confluent.key.subject.name.strategy");
    private static final Names VALUE = new Names(
            "chronik.value.schema.validation",
            "confluent.value.schema.validation",
            "chronik.value.subject.name.strategy",
            "confluent.value.subject.name.strategy");

    /// The validation of either keys or values.
    public record Rule(Level level, SchemaBinding binding) {}

    public enum Level {
        OFF,
        /// The schema must be registered under the subject.
        ID,
        /// The payload must also decode with the schema.
        PAYLOAD
    }

    /// `own` are the topic's own configs, each of which is valid.
    public static SchemaValidationConfig of(String topic, Map<String, String> own) {
        return new SchemaValidationConfig(
                new Rule(KEY.level(own), SchemaBinding.ofKeys(topic, own)),
                new Rule(VALUE.level(own), SchemaBinding.ofValues(topic, own)),
                find(own, ACTION).orElse("reject").equals("reject"));
    }

    /// Whether the configs `own` switch validation on.
    public static boolean isEnabled(Map<String, String> own) {
        return !own.isEmpty() && (KEY.level(own) != Level.OFF || VALUE.level(own) != Level.OFF);
    }

    /// What is wrong with the combination of the configs `own`.
    public static Optional<String> problem(Map<String, String> own) {
        return KEY.conflict(own)
                .or(() -> VALUE.conflict(own))
                .or(() -> find(own, SchemaBinding.CONTEXT)
                        .filter(context -> context.contains(":"))
                        .map(_ -> "Invalid value for " + SchemaBinding.CONTEXT
                                + ": write the name without colons, as in .staging"))
                .or(() -> find(own, SchemaBinding.BASE_NAME)
                        .filter(names -> !names.isEmpty()
                                && !Stream.of(names.split(",", -1))
                                        .map(String::strip)
                                        .allMatch(Topic::isValid))
                        .map(_ -> "Invalid value for " + SchemaBinding.BASE_NAME
                                + ": write the name of a topic, or several with commas"))
                .or(() -> SchemaBinding.restoredContexts(own, List.of()).stream()
                        .filter(context -> !context.startsWith(SchemaBinding.RESTORED_CONTEXT) || context.contains(":"))
                        .findFirst()
                        .map(_ -> "Invalid value for " + SchemaBinding.RESTORED_CONTEXTS
                                + ": write a context as .restored-TOPIC_ID, or several with commas"));
    }

    /// The settings of keys or of values, each under Chronik's name and Confluent's.
    private record Names(String level, String confluentLevel, String strategy, String confluentStrategy) {
        Level level(Map<String, String> own) {
            String value = own.get(level);
            if (value != null) return Level.valueOf(constantName(value.strip()));
            return isConfluentOn(own) ? Level.ID : Level.OFF;
        }

        private boolean isConfluentOn(Map<String, String> own) {
            return Boolean.parseBoolean(own.getOrDefault(confluentLevel, "").trim());
        }

        Optional<String> conflict(Map<String, String> own) {
            if (own.containsKey(confluentLevel) && isConfluentOn(own) == (level(own) == Level.OFF)) {
                return Optional.of(contradiction(own, level, confluentLevel));
            }
            return find(own, confluentStrategy)
                    .flatMap(theirs ->
                            find(own, strategy).filter(ours -> Strategy.parse(ours) != Strategy.parse(theirs)))
                    .map(_ -> contradiction(own, strategy, confluentStrategy));
        }
    }

    private static String contradiction(Map<String, String> own, String one, String other) {
        return one + "=" + own.get(one) + " contradicts " + other + "=" + own.get(other)
                + "; delete one of them, or change both";
    }

    private static Optional<String> find(Map<String, String> own, String name) {
        return Optional.ofNullable(own.get(name)).map(String::strip);
    }

    private static String constantName(String value) {
        return value.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}

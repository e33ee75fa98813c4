package io.chronik.metadata.config;

import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/// One row of a settings table: the key, its valid values, and how Chronik treats it.
record CatalogEntry(ConfigKey key, ValueRule rule, UpdateMode updateMode, Treatment treatment) {

    /// What is wrong with `value`, and what to write instead, as a sentence without a full stop.
    Optional<String> valueProblem(String value) {
        return wanted(value)
                .map(wanted -> (value.isBlank() ? "Empty value" : "Invalid value " + shown(value)) + " for "
                        + key.name() + ": " + wanted + instead(value));
    }

    /// What `value` fails to meet, as in "must be at least 1". Never quotes the value.
    Optional<String> wanted(String value) {
        return typeProblem(value).or(() -> hasValue(value) ? rule.problem(value.strip()) : Optional.empty());
    }

    private String instead(String value) {
        Optional<String> meant = ValueSuggestion.of(key, value)
                .filter(guess -> !guess.equals(value.strip()))
                .filter(guess -> wanted(guess).isEmpty());
        if (meant.isPresent()) return "; write " + key.name() + "=" + meant.get();
        String usual = key.defaultValue();
        return usual == null || usual.isBlank() || !isNumber() ? "" : ", as in " + key.name() + "=" + usual;
    }

    private Optional<String> typeProblem(String value) {
        if (key.type() == ConfigDef.Type.CLASS) return Optional.empty(); // A name; nothing is ever loaded.
        try {
            ConfigDef.parseType(key.name(), value, key.type());
            // Kafka's parser skips control characters around a number, but the code that later reads the value
            // does not.
            boolean readable = hasValue(value) && value.strip().equals(value.trim());
            return readable || !isNumber() ? Optional.empty() : Optional.of(wantedType());
        } catch (ConfigException e) {
            return Optional.of(wantedType());
        }
    }

    private boolean isNumber() {
        return switch (key.type()) {
            case INT, LONG, SHORT, DOUBLE, BOOLEAN -> true;
            case STRING, LIST, CLASS, PASSWORD -> false;
        };
    }

    /// A range does not apply to an empty list or string, but a rule about allowed names does.
    private boolean hasValue(String value) {
        return !value.isBlank() || rule instanceof ValueRule.NotEmpty || rule instanceof ValueRule.OneOf;
    }

    private String shown(String value) {
        if (key.sensitive()) return "[hidden]";
        return Printable.text(value.length() <= 100 ? value : value.substring(0, 100) + "…");
    }

    private String wantedType() {
        return switch (key.type()) {
            case INT -> "must be a whole number of at most 32 bits";
            case SHORT -> "must be a whole number of at most 16 bits";
            case LONG -> "must be a whole number";
            case DOUBLE -> "must be a number";
            case BOOLEAN -> "must be true or false";
            case STRING, LIST, CLASS, PASSWORD -> "must be text";
        };
    }
}

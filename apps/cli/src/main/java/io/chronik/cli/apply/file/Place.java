package io.chronik.cli.apply.file;

import io.chronik.protocol.Failure;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.jspecify.annotations.Nullable;

/// Where something is written, for messages.
///
/// @param line from 1, or 0 for an option of the command
/// @param settings the places of the settings of an entry, by name
public record Place(String file, int line, Map<String, Place> settings) {
    public Place(String file, int line) {
        this(file, line, Map.of());
    }

    /// Puts the place before `message`: that of a setting if the message names one, as the cluster's errors do.
    public String say(@Nullable String message) {
        return settings.entrySet().stream()
                        .filter(setting -> String.valueOf(message).contains(setting.getKey()))
                        .max(Comparator.comparingInt(setting -> setting.getKey().length()))
                        .map(Map.Entry::getValue)
                        .orElse(this)
                + ": " + message;
    }

    public Failure failure(String message) {
        return new Failure(say(message));
    }

    /// Runs `work`, and adds this place to an error that has none in this file.
    public <T> T at(Supplier<T> work) {
        try {
            return work.get();
        } catch (Failure | IllegalArgumentException | InvalidTopicException e) {
            if (String.valueOf(e.getMessage()).startsWith(file + ", line ")) throw e;
            throw new Failure(say(e.getMessage()), e);
        }
    }

    @Override
    public String toString() {
        return line == 0 ? file : file + ", line " + line;
    }
}

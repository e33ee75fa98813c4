package io.chronik.host.config.loader;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.InvalidSettingRead;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Runs the checks that span several settings and collects their problems, so that one failed start reports all of
/// them. Each problem is annotated with the sources of the settings that it mentions.
final class CrossSettingChecks {
    private static final Pattern NAME = Pattern.compile("[a-z]+(\\.[a-z0-9]+)+|listeners?");

    private final Set<String> problems;
    private final Map<String, RawSetting> settings;
    private final UnaryOperator<String> redact;

    /// `problems` are those found so far, and `settings` all that were set, by name. `redact` removes the values of
    /// config providers from a message.
    CrossSettingChecks(List<String> problems, Map<String, RawSetting> settings, UnaryOperator<String> redact) {
        this.redact = redact;
        this.problems = new LinkedHashSet<>(problems);
        this.settings = settings;
    }

    /// Runs `check`, which adds its problems to the list that it is given. Returns its result, or null if it found a
    /// problem or was aborted.
    <T> @Nullable T run(Function<List<String>, @Nullable T> check) {
        List<String> found = new ArrayList<>();
        @Nullable T made = null;
        try {
            made = check.apply(found);
        } catch (ConfigProblem problem) {
            found = new ArrayList<>(problem.lines());
        } catch (InvalidSettingRead alreadyKnown) {
            // The problems found so far do not depend on the rejected setting.
        }
        found.forEach(problem -> problems.add(redact.apply(problem) + origins(problem)));
        return found.isEmpty() ? made : null;
    }

    /// Includes ignored settings.
    boolean isSet(String name) {
        RawSetting setting = settings.get(name);
        return setting != null && !setting.value().isBlank();
    }

    void throwProblems() {
        if (!problems.isEmpty()) throw new ConfigProblem(List.copyOf(problems));
    }

    /// The sources of the settings that `problem` mentions.
    private String origins(String problem) {
        Set<String> origins = new TreeSet<>();
        Matcher names = NAME.matcher(problem);
        while (names.find()) {
            RawSetting setting = settings.get(names.group().equals("listener") ? "listeners" : names.group());
            if (setting != null) origins.add(setting.origin());
        }
        return origins.isEmpty() ? "" : " (" + String.join("; ", origins) + ")";
    }
}

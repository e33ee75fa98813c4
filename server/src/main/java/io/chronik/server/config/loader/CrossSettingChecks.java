package io.chronik.server.config.loader;

import io.chronik.server.config.ConfigProblem;
import io.chronik.server.config.InvalidSettingRead;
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

/// Follows the rules about several settings, one after the other, and gathers what they find, so that one start tells
/// everything. Names where the settings in question stand.
final class CrossSettingChecks {
    private static final Pattern NAME = Pattern.compile("[a-z]+(\\.[a-z0-9]+)+|listeners?");

    private final Set<String> problems;
    private final Map<String, RawSetting> settings;
    private final UnaryOperator<String> redact;

    /// `problems` are known already; `settings` are all that were set, by name; `redact` takes the values of config
    /// providers out of a message.
    CrossSettingChecks(List<String> problems, Map<String, RawSetting> settings, UnaryOperator<String> redact) {
        this.redact = redact;
        this.problems = new LinkedHashSet<>(problems);
        this.settings = settings;
    }

    /// What `rule` makes, which adds its problems to the list that it is given; null when it can't, or has a problem.
    <T> @Nullable T follow(Function<List<String>, @Nullable T> rule) {
        List<String> found = new ArrayList<>();
        @Nullable T made = null;
        try {
            made = rule.apply(found);
        } catch (ConfigProblem problem) {
            found = new ArrayList<>(problem.lines());
        } catch (InvalidSettingRead alreadyKnown) {
            // What the rule has found so far does not depend on it.
        }
        found.forEach(problem -> problems.add(redact.apply(problem) + places(problem)));
        return found.isEmpty() ? made : null;
    }

    /// Also for settings that are ignored.
    boolean isSet(String name) {
        RawSetting setting = settings.get(name);
        return setting != null && !setting.value().isBlank();
    }

    void throwProblems() {
        if (!problems.isEmpty()) throw new ConfigProblem(List.copyOf(problems));
    }

    /// Where the settings that `problem` names were set.
    private String places(String problem) {
        Set<String> places = new TreeSet<>();
        Matcher names = NAME.matcher(problem);
        while (names.find()) {
            RawSetting setting = settings.get(names.group().equals("listener") ? "listeners" : names.group());
            if (setting != null) places.add(setting.origin());
        }
        return places.isEmpty() ? "" : " (" + String.join("; ", places) + ")";
    }
}

package io.chronik.host.config.loader;

import io.chronik.host.config.loader.ConfigProvider.Kind;
import io.chronik.host.config.loader.ConfigProvider.Unresolved;
import io.chronik.metadata.config.ListValue;
import io.chronik.metadata.config.Placeholder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Replaces placeholders with values from the providers that `config.providers` declares (KIP-421), in the settings of
/// a node or the properties of a client. Unlike Kafka, it never leaves a placeholder in place as the value. What a
/// provider returns is not searched for placeholders again. One thread.
public final class ConfigProviders {
    private static final String LIST = "config.providers";
    private static final String PREFIX = LIST + ".";
    /// Shorter values occur in any message by chance.
    private static final int SHORTEST_HIDDEN = 4;

    public sealed interface Resolution {
        record Value(String text) implements Resolution {}

        /// `problem` names the setting, the cause and the fix.
        record Failed(String problem) implements Resolution {}
    }

    private final Map<String, String> environment;
    private final Map<String, ConfigProvider> providers = new HashMap<>();
    /// Why a declared provider cannot be used. That is a problem only for a placeholder that names it.
    private final Map<String, String> unusable = new HashMap<>();
    /// The placeholder of each value that was handed out, longest value first.
    private final Map<String, String> provided =
            new TreeMap<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    private final List<String> problems = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();

    /// Takes from `settings` those that declare providers.
    public ConfigProviders(Map<String, String> settings, Map<String, String> environment) {
        this.environment = environment;
        Map<String, String> unused = new TreeMap<>();
        settings.forEach((name, value) -> {
            if (!isDeclaration(name)) return;
            if (Placeholder.in(name, value).isEmpty()) unused.put(name, value.strip());
            else problems.add(name + " cannot contain a placeholder; write the value itself");
        });
        List<String> names = ListValue.elements(take(unused, LIST));
        names.stream().filter(name -> !name.isEmpty()).distinct().forEach(name -> declare(name, unused));
        unused.keySet().forEach(this::reportUnused);
    }

    /// Whether `name` is `config.providers` or belongs to one of its providers.
    public static boolean isDeclaration(String name) {
        return name.equals(LIST) || name.startsWith(PREFIX);
    }

    /// Mistakes in the declarations.
    public List<String> problems() {
        return List.copyOf(problems);
    }

    /// Declarations that have no effect.
    List<String> notices() {
        return List.copyOf(notices);
    }

    /// The value of the setting `name` without placeholders. Blocks on the disk.
    public Resolution resolve(String name, String value) {
        StringBuilder resolved = new StringBuilder();
        int copied = 0;
        for (Placeholder placeholder : Placeholder.in(name, value)) {
            try {
                String text = lookUp(placeholder);
                // A file usually ends with a line break, which would end the quoted password of a JAAS line.
                if (value.startsWith("\"", placeholder.end())) text = text.replaceFirst("\r?\n\\z", "");
                resolved.append(value, copied, placeholder.start()).append(text);
                copied = placeholder.end();
            } catch (Unresolved e) {
                return new Resolution.Failed(name + ": cannot resolve " + shown(placeholder) + ": " + e.getMessage());
            }
        }
        return new Resolution.Value(
                resolved.append(value, copied, value.length()).toString());
    }

    /// `message` with every value that came from a provider replaced by its placeholder.
    public String redact(String message) {
        if (provided.isEmpty()) return message;
        String any = provided.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|"));
        return Pattern.compile(any)
                .matcher(message)
                .replaceAll(value -> Matcher.quoteReplacement(provided.getOrDefault(value.group(), "")));
    }

    private void declare(String name, Map<String, String> unused) {
        String classSetting = PREFIX + name + ".class";
        String className = take(unused, classSetting);
        Optional<Kind> kind = Kind.ofClass(className);
        if (kind.isEmpty()) {
            String why = (className.isEmpty()
                            ? classSetting + " is not set"
                            : classSetting + " is " + className + ", and Chronik loads no plug-ins")
                    + "; set it to " + Kind.ENV.className + ", " + Kind.FILE.className + " or "
                    + Kind.DIRECTORY.className;
            unusable.put(name, why);
            notices.add("The config provider " + name + " is ignored: " + why);
            unused.keySet().removeIf(setting -> setting.startsWith(PREFIX + name + "."));
            return;
        }
        String parameter = PREFIX + name + ".param." + kind.get().parameter;
        ConfigProvider provider = new ConfigProvider(kind.get(), take(unused, parameter), parameter);
        Optional<String> problem = provider.problem();
        if (problem.isPresent()) {
            problems.add(problem.get());
            unusable.put(name, "correct " + parameter + " first");
        } else {
            providers.put(name, provider);
        }
    }

    private static String take(Map<String, String> settings, String name) {
        String value = settings.remove(name);
        return value == null ? "" : value;
    }

    /// A misspelt restriction would leave its provider unrestricted.
    private void reportUnused(String setting) {
        for (Map.Entry<String, ConfigProvider> provider : providers.entrySet()) {
            if (!setting.startsWith(PREFIX + provider.getKey() + ".")) continue;
            String parameter = provider.getValue().restrictedBy();
            if (NameSuggestion.closest(setting, List.of(parameter), 6).isPresent())
                problems.add("Unknown setting " + setting + ": did you mean " + parameter + "? Correct or remove it");
            else notices.add(setting + " is ignored: the only parameter of this provider is " + parameter);
            return;
        }
        notices.add(setting + " is ignored: " + LIST + " does not list this provider");
    }

    private String lookUp(Placeholder placeholder) throws Unresolved {
        ConfigProvider provider = providers.get(placeholder.provider());
        if (provider == null) throw new Unresolved(unusable.getOrDefault(placeholder.provider(), howTo(placeholder)));
        String value = provider.value(placeholder.path(), placeholder.key(), environment);
        List<String> parts = new ArrayList<>(ListValue.elements(value));
        parts.add(value.strip());
        for (String part : parts) if (part.length() >= SHORTEST_HIDDEN) provided.put(part, placeholder.toString());
        return value;
    }

    private static String howTo(Placeholder placeholder) {
        if (isForAShell(placeholder))
            return "shell variables are not expanded here; write ${env:NAME} and set " + declaration("env", Kind.ENV);
        String name = placeholder.provider();
        Kind likely = placeholder.path().isEmpty() ? Kind.ENV : name.contains("dir") ? Kind.DIRECTORY : Kind.FILE;
        return LIST + " does not list a provider named " + name + "; set " + declaration(name, likely);
    }

    private static String declaration(String name, Kind kind) {
        return LIST + "=" + name + " and " + PREFIX + name + ".class=" + kind.className;
    }

    /// `${NAME}` or `${NAME:-default}`.
    private static boolean isForAShell(Placeholder placeholder) {
        return placeholder.provider().isEmpty() || (placeholder.path() + placeholder.key()).matches("(?s)[-=?+].*");
    }

    /// The default in `${NAME:-default}` is often a password.
    private static String shown(Placeholder placeholder) {
        boolean hasDefault = isForAShell(placeholder) && !placeholder.provider().isEmpty();
        return hasDefault ? "${" + placeholder.provider() + ":...}" : placeholder.toString();
    }
}

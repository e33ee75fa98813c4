package io.chronik.admin.schema.migration;

import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The settings of a config that Chronik's registry has, and the names of those that are in use and that it lacks.
public record CopiedConfig(Map<String, String> settings, List<String> unsupported) {
    public static final String LEVEL = "compatibilityLevel";
    private static final Set<String> STRINGS = Set.of(LEVEL, "compatibilityPolicy", "compatibilityGroup", "alias");
    private static final Set<String> OTHER_JSON = Set.of(
            "normalize",
            "validateNewSchemas",
            "defaultMetadata",
            "overrideMetadata",
            "defaultRuleSet",
            "overrideRuleSet");

    /// @param json a response to `GET /config`, or null if there is no config
    public static CopiedConfig of(@Nullable String json) {
        Map<String, String> settings = new TreeMap<>();
        List<String> unsupported = new ArrayList<>();
        JsonObject config = json == null ? JsonObject.EMPTY : JsonObject.parse(json);
        for (String name : config.fields().keySet()) {
            String value = config.find(name).orElse("");
            if (value.isEmpty()) continue;
            if (STRINGS.contains(name) || OTHER_JSON.contains(name)) settings.put(name, value);
            else if (!value.equals("false")) unsupported.add(name);
        }
        return new CopiedConfig(settings, unsupported);
    }

    public static List<String> namesBesidesLevel() {
        return Stream.concat(STRINGS.stream(), OTHER_JSON.stream())
                .filter(name -> !name.equals(LEVEL))
                .sorted()
                .toList();
    }

    /// Whether two values of a setting are equal.
    public static boolean isSame(String one, String other) {
        return Conflicts.withoutSpace(one).equals(Conflicts.withoutSpace(other));
    }

    /// Whether `other` has all of these settings.
    boolean isPartOf(CopiedConfig other) {
        return settings.entrySet().stream()
                .allMatch(setting -> isSame(setting.getValue(), other.settings.getOrDefault(setting.getKey(), "")));
    }

    /// Whether `other` has these settings and no others, apart from the inherited level that a registry fills in.
    boolean matches(CopiedConfig other) {
        if (settings.isEmpty()) return other.settings.isEmpty();
        return isPartOf(other)
                && other.settings.keySet().stream().allMatch(name -> name.equals(LEVEL) || settings.containsKey(name));
    }

    /// The body of `PUT /config`, which has another name for the level. Empty if there are no settings.
    public Optional<String> update() {
        Map<String, Object> fields = new TreeMap<>();
        settings.forEach((name, value) -> fields.put(
                name.equals(LEVEL) ? "compatibility" : name, STRINGS.contains(name) ? value : new Json.Raw(value)));
        return fields.isEmpty() ? Optional.empty() : Optional.of(Json.line(fields));
    }
}

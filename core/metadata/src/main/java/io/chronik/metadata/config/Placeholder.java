package io.chronik.metadata.config;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A part of a value that something else is meant to replace: `${provider:key}` or `${provider:path:key}` for a config
/// provider (KIP-421), or `${NAME}` for a shell. The last form has an empty `provider`. `start` and `end` are its
/// position in the value.
public record Placeholder(String provider, String path, String key, int start, int end) {
    private static final Pattern SHELL_VARIABLE = Pattern.compile("[A-Za-z_][\\w.-]*");
    private static final Pattern BRACES = Pattern.compile("\\$\\{([^}]*+)}");
    /// In the replacement of a regular expression, `${name}` is a named group.
    private static final String PRINCIPAL_RULES = "ssl.principal.mapping.rules";

    /// The placeholders in `value` of the setting `name`, from left to right.
    public static List<Placeholder> in(String name, String value) {
        if (!value.contains("${")) return List.of();
        List<Placeholder> found = new ArrayList<>();
        Matcher braces = BRACES.matcher(value).region(0, value.lastIndexOf('}') + 1);
        while (braces.find()) {
            String[] parts = braces.group(1).split(":", 3);
            String key = parts[parts.length - 1];
            if (parts.length > 1)
                found.add(new Placeholder(
                        parts[0], parts.length == 3 ? parts[1] : "", key, braces.start(), braces.end()));
            else if (SHELL_VARIABLE.matcher(key).matches() && !name.endsWith(PRINCIPAL_RULES))
                found.add(new Placeholder("", "", key, braces.start(), braces.end()));
        }
        return List.copyOf(found);
    }

    @Override
    public String toString() {
        return "${" + (provider.isEmpty() ? "" : provider + ":") + (path.isEmpty() ? "" : path + ":") + key + "}";
    }
}

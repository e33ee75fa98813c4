package io.chronik.host.config.validation;

import io.chronik.metadata.config.ValueSuggestion;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Rejects a data directory whose name contains something that a shell should have expanded or removed: quotes,
/// `~`, `${HOME}` or a comment. The data would end up where nobody looks for it.
public final class DataDirectoryValidator {
    private static final Pattern VARIABLE =
            Pattern.compile("\\$\\{([^}]*)}|\\$([A-Za-z_]\\w*)|\\$\\(|%([A-Za-z_]\\w*)%");
    private static final Pattern QUOTED = Pattern.compile("[\"`\u201c\u201d\u201e\u00ab\u00bb]|^['\u2018]|['\u2019]$");
    private static final String HOME = "HOME";

    private DataDirectoryValidator() {}

    /// Why `name` cannot be the data directory, with the likely intended path. Empty if it is acceptable.
    public static Optional<String> problem(String name, Map<String, String> environment) {
        String bare = ValueSuggestion.bare(name);
        if (bare.isEmpty()) return Optional.of("no directory is given; specify one, such as /var/lib/chronik");
        String cause = cause(name.strip(), bare);
        if (cause.isEmpty() || hasNode(name.strip())) return Optional.empty();
        return Optional.of(cause + "; write " + meant(bare, environment));
    }

    /// A node that already has data in such a directory keeps using it.
    private static boolean hasNode(String name) {
        try {
            return Files.isRegularFile(Path.of(name).resolve("node.properties"));
        } catch (InvalidPathException noSuchName) {
            return false;
        }
    }

    private static String cause(String name, String bare) {
        if (QUOTED.matcher(name).find()) return "quotes would become part of the directory's name";
        if (!name.equals(bare)) return "a comment after the value would become part of the directory's name";
        if (bare.startsWith("~")) return "~ is not expanded here";
        if (VARIABLE.matcher(bare).find()) return "variables are not expanded here";
        if (bare.startsWith("file:")) return "expected a path, not a URL";
        return "";
    }

    private static String meant(String bare, Map<String, String> environment) {
        String home = environment.getOrDefault(HOME, "");
        String path = bare.startsWith("~/") || bare.equals("~") ? home + bare.substring(1) : bare;
        path = VARIABLE.matcher(path.replaceFirst("^file:(//)?", "")).replaceAll(variable -> {
            String value = environment.get(name(variable));
            return Matcher.quoteReplacement(value == null ? variable.group() : value);
        });
        boolean whole = path.startsWith("/") && cause(path, path).isEmpty();
        return whole ? path : "an absolute path, such as /var/lib/chronik";
    }

    private static String name(MatchResult variable) {
        for (int group = 1; group <= 3; group++) {
            String name = variable.group(group);
            if (name != null) return name;
        }
        return "";
    }
}

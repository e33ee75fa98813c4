package io.chronik.harness.plan;

import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A Java file among the tests of a module: a test class, or a helper.
///
/// @param path from the root of the checkout
/// @param typeNames the capitalized words of `text`, which include all types that it uses
public record TestSource(String path, String text, Set<String> typeNames) {
    static final String DIRECTORY = "/src/test/java/";
    private static final Pattern TYPE_NAME = Pattern.compile("\\b[A-Z]\\w+");

    public static TestSource of(String path, String text) {
        return new TestSource(
                path,
                text,
                TYPE_NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet()));
    }

    /// The name of a file without its directory and `.java`.
    static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1).replace(".java", "");
    }

    /// Such as `core/log`.
    String module() {
        return path.substring(0, path.indexOf(DIRECTORY));
    }

    public String className() {
        return path.substring(path.indexOf(DIRECTORY) + DIRECTORY.length(), path.lastIndexOf('.'))
                .replace('/', '.');
    }

    boolean isTest() {
        return path.endsWith("Test.java");
    }

    /// Whether it names the class or the file at `other`.
    boolean names(String other) {
        return other.endsWith(".java") ? typeNames.contains(nameOf(other)) : text.contains(nameOf(other));
    }
}

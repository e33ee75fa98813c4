package io.chronik.it.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The classes and methods that the launcher names exist. The JVM silently ignores a JIT flag for an unknown method,
/// and a failed AOT training run only makes starts slower, so nothing else would notice a rename.
class LauncherNamesTest {
    private static final Path LAUNCHER = Path.of("../..", "chronik");
    private static final Pattern INLINE_LOOP =
            Pattern.compile("for method in (.+); do\\s+.*CompileCommand=inline,([\\w.]+)\\$method");

    /// `Class::method` or `Class::{method,method}`.
    private static final Pattern METHODS = Pattern.compile("([\\w.]+)::\\{?([\\w,]+)");

    /// A fully qualified name, or one relative to `io.chronik` as the launcher passes it to its training runs.
    private static final Pattern MAIN_CLASS = Pattern.compile(" (?:io\\.chronik\\.)?((?:[a-z]+\\.)+[A-Z]\\w+)\\s");

    @Test
    void everyMethodInAnInliningFlagExists() throws Exception {
        Matcher loop = INLINE_LOOP.matcher(Files.readString(LAUNCHER));
        assertThat(loop.find()).as("the loop over the inlined methods").isTrue();
        List<MatchResult> classes = METHODS.matcher(loop.group(1)).results().toList();
        assertThat(classes).isNotEmpty();
        for (MatchResult named : classes) {
            assertThat(methodsOf(loop.group(2) + named.group(1)))
                    .contains(named.group(2).split(",", -1));
        }
    }

    @Test
    void everyMainClassExists() throws IOException, ClassNotFoundException {
        List<MatchResult> classes =
                MAIN_CLASS.matcher(Files.readString(LAUNCHER)).results().toList();
        assertThat(classes).map(named -> named.group(1)).contains("cli.Chronik").hasSizeGreaterThan(2);
        for (MatchResult named : classes)
            assertThat(methodsOf("io.chronik." + named.group(1))).contains("main");
    }

    private static List<String> methodsOf(String className) throws ClassNotFoundException {
        Class<?> type = Class.forName(className, false, LauncherNamesTest.class.getClassLoader());
        List<String> names = new ArrayList<>();
        for (Method method : type.getDeclaredMethods()) names.add(method.getName());
        return names;
    }
}

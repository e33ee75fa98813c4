package io.chronik.harness.plan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The modules of a checkout, and their tests. A module is named by its directory, such as `core/log`.
///
/// @param dependencies of each module, those that its pom names
public record Checkout(Map<String, Set<String>> dependencies, List<TestSource> sources) {
    private static final Pattern MODULE = Pattern.compile("<module>([a-z]+/[a-z-]+)</module>");

    public static Checkout read(Path root) throws IOException {
        List<String> modules = MODULE.matcher(Files.readString(root.resolve("pom.xml")))
                .results()
                .map(match -> match.group(1))
                .toList();
        Map<String, Set<String>> dependencies = new HashMap<>();
        List<TestSource> sources = new ArrayList<>();
        for (String module : modules) {
            String pom = Files.readString(root.resolve(module + "/pom.xml"));
            dependencies.put(
                    module,
                    modules.stream()
                            .filter(other -> pom.contains("<artifactId>chronik-" + TestSource.nameOf(other) + "<"))
                            .collect(Collectors.toSet()));
            for (Path file : javaFilesIn(root.resolve(module + TestSource.DIRECTORY)))
                sources.add(TestSource.of(root.relativize(file).toString(), Files.readString(file)));
        }
        return new Checkout(dependencies, sources);
    }

    private static List<Path> javaFilesIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) return List.of();
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
        }
    }

    List<TestSource> tests() {
        return sources.stream().filter(TestSource::isTest).toList();
    }

    Optional<String> moduleOf(String path) {
        return dependencies.keySet().stream()
                .filter(module -> path.startsWith(module + "/"))
                .findFirst();
    }

    /// `module`, and all that depend on it, directly or not.
    Set<String> withDependents(String module) {
        Set<String> found = new HashSet<>(Set.of(module));
        for (int before = 0; found.size() > before; ) {
            before = found.size();
            dependencies.forEach((other, needed) -> {
                if (needed.stream().anyMatch(found::contains)) found.add(other);
            });
        }
        return found;
    }
}

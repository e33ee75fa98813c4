package io.chronik.harness.plan;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Orders test classes by how near they are to the latest commits, for a run that may not reach all of them.
///
/// Each commit gives a test points for the nearest of its files. An older commit gives fewer, and so does one with many
/// files, which says little about where a fault may be.
public final class NearestTests {
    private static final double WEIGHT_OF_PREVIOUS_COMMIT = 0.8;

    private static final int SAME_FILE = 16;
    private static final int NAMES_THE_FILE = 8;
    private static final int SAME_SUBJECT = 4;
    private static final int DEPENDS_ON_IT = 1;

    /// @param subjects the name of its module, and of its package
    /// @param dependents its module, and those that depend on it
    private record Changed(String path, Optional<String> module, List<String> subjects, Set<String> dependents) {}

    private NearestTests() {}

    /// @param commits the changed paths of each, from the latest commit on
    public static List<TestSource> of(Checkout checkout, List<List<String>> commits) {
        Map<String, Double> points = new HashMap<>();
        double age = 1;
        for (List<String> paths : commits) {
            if (paths.isEmpty()) continue;
            List<Changed> files =
                    paths.stream().map(path -> changed(checkout, path)).toList();
            double weight = age / Math.log(Math.E - 1 + files.size());
            for (TestSource test : checkout.tests())
                points.merge(test.path(), weight * nearest(test, files), Double::sum);
            age *= WEIGHT_OF_PREVIOUS_COMMIT;
        }
        return checkout.tests().stream()
                .sorted(Comparator.comparingDouble(test -> -points.getOrDefault(test.path(), 0.0)))
                .toList();
    }

    private static Changed changed(Checkout checkout, String path) {
        Optional<String> module = checkout.moduleOf(path);
        if (module.isEmpty() || !path.contains("/src/main/")) return new Changed(path, module, List.of(), Set.of());
        List<String> subjects = Stream.of(module.get(), path.substring(0, path.lastIndexOf('/')))
                .map(directory -> TestSource.nameOf(directory).replaceFirst("s$", ""))
                .toList();
        return new Changed(path, module, subjects, checkout.withDependents(module.get()));
    }

    private static int nearest(TestSource test, List<Changed> files) {
        String name = test.className().replace("io.chronik.", "").toLowerCase(Locale.ROOT);
        Optional<String> module = Optional.of(test.module());
        int points = 0;
        for (Changed file : files) {
            if (file.path.equals(test.path())) return SAME_FILE;
            boolean dependsOnIt = file.dependents.contains(test.module());
            boolean isInItsModule = file.module.equals(module);
            if ((dependsOnIt || isInItsModule || file.module.isEmpty()) && test.names(file.path))
                points = NAMES_THE_FILE;
            else if (dependsOnIt && (isInItsModule || file.subjects.stream().anyMatch(name::contains)))
                points = Math.max(points, SAME_SUBJECT);
            else if (dependsOnIt) points = Math.max(points, DEPENDS_ON_IT);
        }
        return points;
    }
}

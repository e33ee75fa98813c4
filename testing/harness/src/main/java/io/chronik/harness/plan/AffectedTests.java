package io.chronik.harness.plan;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Finds the test classes that changed files can affect. In doubt, a test is affected.
///
/// | The file | Affects |
/// |---|---|
/// | A test or its helper | The tests that name it, directly or through other helpers |
/// | Any other file of a module | The tests of that module and of its dependents |
/// | A page, an example or a workflow | The tests that name it or one of its directories, or read the whole checkout |
/// | Anything else, such as the root pom or the harness | All tests |
public final class AffectedTests {
    private static final Pattern TEXT = Pattern.compile("(docs|examples|\\.github)/.*|[^/]*\\.md");

    private final Checkout checkout;
    private final Set<String> modules = new HashSet<>();
    private final Set<String> sourcePaths = new HashSet<>();

    /// Changed or affected test sources whose users have not been looked for yet.
    private final Deque<String> unvisited = new ArrayDeque<>();

    private AffectedTests(Checkout checkout) {
        this.checkout = checkout;
    }

    public static List<TestSource> of(Checkout checkout, Collection<String> changedPaths) {
        AffectedTests affected = new AffectedTests(checkout);
        changedPaths.forEach(affected::addChanged);
        affected.addUsers();
        return checkout.tests().stream()
                .filter(test -> affected.modules.contains(test.module()) || affected.sourcePaths.contains(test.path()))
                .toList();
    }

    private void addChanged(String path) {
        Optional<String> module = checkout.moduleOf(path).filter(name -> !name.equals("testing/harness"));
        if (module.isPresent() && path.startsWith(module.get() + TestSource.DIRECTORY)) {
            addSource(path);
            addSources(AffectedTests::readsAllTests);
        } else if (module.isPresent()) {
            modules.addAll(checkout.withDependents(module.get()));
        } else if (TEXT.matcher(path).matches()) {
            addSources(source -> source.names(path) || namesDirectoryOf(source, path));
        } else {
            modules.addAll(checkout.dependencies().keySet());
        }
    }

    private static boolean readsAllTests(TestSource source) {
        return source.text().contains("\"src/test/java\"");
    }

    private static boolean namesDirectoryOf(TestSource source, String path) {
        if (source.text().contains("(Path.of(\"../..\")") && !readsAllTests(source)) return true;
        for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
            String directory = path.substring(0, end);
            if (source.text().contains(directory + "\"") || source.text().contains(directory + "/\"")) return true;
        }
        return false;
    }

    private void addUsers() {
        while (!unvisited.isEmpty()) {
            String path = unvisited.remove();
            Set<String> users = checkout.withDependents(checkout.moduleOf(path).orElseThrow());
            addSources(source -> users.contains(source.module()) && source.names(path));
        }
    }

    private void addSources(Predicate<TestSource> isAffected) {
        checkout.sources().stream().filter(isAffected).map(TestSource::path).forEach(this::addSource);
    }

    private void addSource(String path) {
        if (sourcePaths.add(path)) unvisited.add(path);
    }
}

package io.chronik.harness.classes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Finds packages that depend on each other, directly or not. A package inside another one counts as its own.
public final class PackageCycles {
    /// For each package, the packages that it uses, each with one such use in words.
    private final Map<String, Map<String, String>> uses = new TreeMap<>();

    private final Set<String> visited = new HashSet<>();
    private final List<List<String>> cycles = new ArrayList<>();

    private PackageCycles() {}

    /// Each cycle is a list of the uses that close it. Of cycles that share a package, only some are found.
    public static List<List<String>> among(Collection<CompiledClass> classes) {
        PackageCycles search = new PackageCycles();
        classes.forEach(search::add);
        search.uses.keySet().forEach(start -> search.visit(start, new ArrayList<>(), new ArrayList<>()));
        return search.cycles;
    }

    private void add(CompiledClass user) {
        Map<String, String> used = uses.computeIfAbsent(user.packageName(), _ -> new TreeMap<>());
        for (String type : user.usedTypes())
            used.computeIfAbsent(CompiledClass.packageOf(type), _ -> user + " uses " + type);
        used.remove(user.packageName());
    }

    /// @param steps the use that leads on from each package of `path`
    private void visit(String name, List<String> path, List<String> steps) {
        if (path.contains(name)) cycles.add(List.copyOf(steps.subList(path.indexOf(name), steps.size())));
        if (!visited.add(name)) return;
        path.add(name);
        uses.getOrDefault(name, Map.of()).forEach((next, step) -> {
            steps.add(step);
            visit(next, path, steps);
            steps.removeLast();
        });
        path.removeLast();
    }
}

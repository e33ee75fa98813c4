package io.chronik.schemas.json.compatibility;

import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.WorkBudget;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/// Recognizes subschemas that have the same keywords all the way down. Most of a new version is unchanged, and this
/// accepts those parts whatever keywords they use.
final class Equivalence {
    private record Pair(Subschema left, Subschema right) {}

    private final WorkBudget budget;
    private final Set<Pair> proven = new HashSet<>();

    Equivalence(WorkBudget budget) {
        this.budget = budget;
    }

    boolean same(List<Subschema> left, List<Subschema> right) {
        if (left.size() != right.size()) return false;
        for (int i = 0; i < left.size(); i++) {
            if (!same(left.get(i), right.get(i))) return false;
        }
        return true;
    }

    boolean same(Subschema left, Subschema right) {
        Set<Pair> visited = new HashSet<>();
        Queue<Pair> pending = new ArrayDeque<>();
        pending.add(new Pair(left, right));
        while (!pending.isEmpty()) {
            Pair pair = pending.remove();
            if (proven.contains(pair) || !visited.add(pair)) continue;
            int before = pending.size();
            if (!compareOneLevel(pair.left(), pair.right(), pending)) return false;
            budget.spend(5L * (pending.size() - before));
        }
        proven.addAll(visited);
        return true;
    }

    private boolean compareOneLevel(Subschema left, Subschema right, Queue<Pair> pending) {
        budget.spend(30 + left.map("properties").size());
        left.assertions().values().forEach(value -> budget.spend(value.size()));
        if (!left.kinds().equals(right.kinds())
                || !left.assertions().equals(right.assertions())
                || !left.children().keySet().equals(right.children().keySet())
                || !left.lists().keySet().equals(right.lists().keySet())
                || !left.maps().keySet().equals(right.maps().keySet())) {
            return false;
        }
        left.children().forEach((keyword, child) -> pending.add(new Pair(child, right.childOrAnything(keyword))));
        for (String keyword : left.lists().keySet()) {
            List<Subschema> lefts = left.list(keyword);
            List<Subschema> rights = right.list(keyword);
            if (lefts.size() != rights.size()) return false;
            for (int i = 0; i < lefts.size(); i++) pending.add(new Pair(lefts.get(i), rights.get(i)));
        }
        for (String keyword : left.maps().keySet()) {
            if (left.map(keyword).size() != right.map(keyword).size()) return false;
            for (var entry : left.map(keyword).entrySet()) {
                Subschema counterpart = right.map(keyword).get(entry.getKey());
                if (counterpart == null) return false;
                pending.add(new Pair(entry.getValue(), counterpart));
            }
        }
        return true;
    }
}

package io.chronik.cli.apply;

import io.chronik.cli.apply.file.Place;
import io.chronik.protocol.cost.Cost;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the planners have decided so far.
///
/// @param steps in the order of execution. The changes of one step are of one kind, and safe in any order.
/// @param access who gains or loses what
/// @param problems each keeps the whole plan from being applied
record Plan(
        List<List<PlannedChange>> steps,
        List<Risk> risks,
        List<Cost> access,
        List<String> notes,
        List<String> problems) {
    Plan() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    void step(List<? extends PlannedChange> changes) {
        if (!changes.isEmpty()) steps.add(List.copyOf(changes));
    }

    void append(Plan later) {
        steps.addAll(later.steps);
        risks.addAll(later.risks);
        access.addAll(later.access);
        notes.addAll(later.notes);
        problems.addAll(later.problems);
    }

    boolean isApplicable() {
        return problems.isEmpty() && !steps.isEmpty();
    }

    void reject(Place place, @Nullable String problem) {
        problems.add(place.say(problem));
    }

    <T extends PlannedChange> List<T> all(Class<T> kind) {
        return steps.stream()
                .flatMap(List::stream)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }
}

package io.chronik.bench;

import io.chronik.bench.broker.Recipe;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Case.Scale.Runs;
import io.chronik.bench.load.Measured;
import io.chronik.bench.scale.Scenario;
import io.chronik.bench.scale.Testbed;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Keeps each broker's nodes from run to run of one `scale-*` case. A broker that fails has no further runs, and the
/// others continue.
final class ScaleRuns {
    private final Path work;
    private final Map<String, Testbed> testbeds = new HashMap<>();
    private final Map<String, Scenario> scenarios = new HashMap<>();
    private final Set<String> failed = new HashSet<>();

    ScaleRuns(Path work) {
        this.work = work;
    }

    boolean hasFailed(String broker) {
        return failed.contains(broker);
    }

    Measured run(Case.Scale scale, String broker, Recipe recipe) {
        for (String other : List.copyOf(testbeds.keySet())) {
            if (!other.equals(broker) && scale.runs() != Runs.ALTERNATING) discard(other);
        }
        Testbed testbed = testbeds.computeIfAbsent(
                broker, _ -> new Testbed(scale.name() + " " + broker, recipe, work, scale.options()));
        try {
            testbed.resume();
            Measured measured = scenarios
                    .computeIfAbsent(broker, _ -> scale.setUp().apply(testbed))
                    .measure();
            if (scale.runs() == Runs.ALTERNATING) testbed.pause();
            return measured;
        } catch (RuntimeException e) {
            failed.add(broker);
            discard(broker);
            throw e;
        }
    }

    /// Ends the case.
    void finish() {
        List.copyOf(testbeds.keySet()).forEach(this::discard);
        failed.clear();
    }

    private void discard(String broker) {
        scenarios.remove(broker);
        Objects.requireNonNull(testbeds.remove(broker)).close();
    }
}

package io.chronik.bench;

import io.chronik.bench.broker.ChronikRecipe;
import io.chronik.bench.broker.Distribution;
import io.chronik.bench.broker.Recipe;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Cases;
import io.chronik.bench.report.HeadlineTable;
import io.chronik.bench.report.Regressions;
import io.chronik.bench.report.Results;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Measures the rows of `quick` beside another build of Chronik instead of Kafka.
@Command(
        name = "guard",
        mixinStandardHelpOptions = true,
        description = "The rows of quick beside another distribution of Chronik. Fails when one has lost more than a"
                + " third in each of five pairs. .ci/speed builds that of a commit, and calls this.",
        footer = {
            "",
            "Examples:",
            "  ./chronik bench guard chronik-0.1.0.tar.gz",
            "",
            "Exit code: 0 nothing is lost, 1 something is or could not be measured, 2 called wrongly."
        })
final class GuardCommand implements Callable<Integer> {
    private static final int MAX_PAIRS = 5;
    private static final List<String> BOTH = List.of(Cases.CHRONIK, Regressions.BEFORE);

    @Parameters(paramLabel = "TAR_GZ", description = "The distribution to compare with.")
    private Path tarball = Path.of("");

    @Option(names = "--work-dir", description = "Where the brokers write.")
    private Path work = Bench.defaultWork();

    @Override
    public Integer call() {
        Map<String, Recipe> recipes =
                Map.of(Regressions.BEFORE, recipe(tarball), Cases.CHRONIK, recipe(Distribution.tarball()));
        Results results = new Results(Map.of());
        Regressions losses = new Regressions(results);
        boolean lost = false;
        try (Fleet fleet = new Fleet(recipes, work, false)) {
            Comparison comparison =
                    new Comparison(fleet, recipes, work, new Comparison.Plan(MAX_PAIRS, 1, 0, 0), results);
            for (Case each : HeadlineTable.casesOfOneNode()) {
                // One pair without a loss settles it.
                int pair = 0;
                do {
                    comparison.round(each, BOTH, pair++);
                } while (pair < MAX_PAIRS && !losses.of(each.name()).isEmpty());
                losses.of(each.name()).forEach(System.out::println);
                lost |= !losses.of(each.name()).isEmpty();
            }
        }
        System.out.println(lost ? "speed is lost" : "no row has lost more than a third");
        return lost ? 1 : 0;
    }

    private Recipe recipe(Path packed) {
        return new ChronikRecipe(Distribution.unpack(packed, work).launcher());
    }
}

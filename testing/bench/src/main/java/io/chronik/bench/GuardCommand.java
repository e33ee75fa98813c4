package io.chronik.bench;

import io.chronik.bench.broker.ChronikRecipe;
import io.chronik.bench.broker.Distribution;
import io.chronik.bench.broker.Recipe;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Cases;
import io.chronik.bench.cases.Queries;
import io.chronik.bench.cases.Tiers;
import io.chronik.bench.report.HeadlineTable;
import io.chronik.bench.report.Regressions;
import io.chronik.bench.report.Results;
import io.chronik.bench.scale.ScaleOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Measures the rows of `quick`, or other cases, beside another build of Chronik instead of Kafka.
@Command(
        name = "guard",
        mixinStandardHelpOptions = true,
        description = "The rows of quick beside another distribution of Chronik. Fails when one has lost more than a"
                + " third in each of five pairs. .ci/speed builds that of a commit, and calls this.",
        footer = {
            "",
            "Examples:",
            "  ./chronik bench guard chronik-0.1.0.tar.gz",
            "  ./chronik bench guard chronik-0.1.0.tar.gz --case 'sync-*' --pairs 4 --seconds 2",
            "",
            "Exit code: 0 nothing is lost, 1 something is or could not be measured, 2 called wrongly."
        })
final class GuardCommand implements Callable<Integer> {
    private static final int MAX_PAIRS = 5;
    private static final List<String> BOTH = List.of(Cases.CHRONIK, Regressions.BEFORE);

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "DISTRIBUTION", description = "The tar.gz or the directory to compare with.")
    private Path other = Path.of("");

    @Option(names = "--case", description = "Names or globs; the cases of quick without. May be repeated.")
    private List<String> cases = new ArrayList<>();

    @Option(names = "--pairs", description = "Runs of each build and case, at least (default: ${DEFAULT-VALUE}).")
    private int pairs = 1;

    @Option(
            names = "--seconds",
            description = "Measured part of each run, except in app-* and volume-* (default: ${DEFAULT-VALUE}).")
    private double seconds = 1;

    @Option(
            names = "--faults",
            description = "Faults for each build in the cases that inject them (default: ${DEFAULT-VALUE}).")
    private int faults = 10;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A setting of this build only. May be repeated.")
    private Map<String, String> settings = new HashMap<>();

    @Option(names = "--tiers-gb", description = "The size of the tiers-* cases (default: ${DEFAULT-VALUE}).")
    private double tiersGb = Tiers.FULL_GB;

    @Mixin
    private ApplicationOptions applications = new ApplicationOptions(2.0, 3);

    @Option(names = "--work-dir", description = "Where the brokers write.")
    private Path work = Bench.defaultWork();

    @Override
    public Integer call() {
        List<Case> selected = selected();
        Map<String, Recipe> recipes = Map.of(
                Regressions.BEFORE,
                recipe(other),
                Cases.CHRONIK,
                recipe(Distribution.ofThisCheckout()).with(settings));
        Results results = new Results(Map.of());
        Regressions losses = new Regressions(results);
        boolean lost = false;
        try (Fleet fleet = new Fleet(recipes, work)) {
            Comparison.Plan plan = new Comparison.Plan(pairs, seconds, faults, faults, pairs, applications);
            Comparison comparison = new Comparison(fleet, recipes, work, plan, results);
            // The order alternates across cases too, because a case may have only one pair.
            int allPairs = 0;
            for (Case each : selected) {
                int pair = 0;
                int leastPairs = each instanceof Case.Series ? plan.rounds(each) : pairs;
                // One pair without a loss settles it.
                while (pair < leastPairs
                        || (pair < MAX_PAIRS && !losses.of(each.name()).isEmpty()))
                    comparison.round(each, Comparison.Plan.order(BOTH, allPairs++), pair++);
                comparison.finish(each);
                losses.ratios(each.name()).forEach(System.out::println);
                losses.of(each.name()).forEach(System.out::println);
                lost |= !losses.of(each.name()).isEmpty();
            }
        }
        System.out.println(lost ? "speed is lost" : "no row has lost more than a third");
        return lost ? 1 : 0;
    }

    private List<Case> selected() {
        if (spec == null) throw new IllegalStateException("picocli did not set the command");
        if (pairs < 1 || faults < 1 || seconds <= 0 || !applications.isValid())
            throw new ParameterException(spec.commandLine(), "--pairs, --faults and all durations must be more than 0");
        if (!(tiersGb >= 0.1)) throw new ParameterException(spec.commandLine(), "--tiers-gb must be at least 0.1");
        if (cases.isEmpty()) return HeadlineTable.casesOfOneNode();
        return Bench.selected(
                spec, Cases.all(Cases.QUIET_MINUTES, tiersGb, Queries.FULL_RECORDS, ScaleOptions.DEFAULT), cases);
    }

    private Recipe recipe(Path source) {
        return new ChronikRecipe(Distribution.unpack(source, work).trained().launcher());
    }
}

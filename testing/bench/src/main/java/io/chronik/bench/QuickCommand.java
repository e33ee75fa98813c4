package io.chronik.bench;

import io.chronik.bench.broker.Directories;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Cases;
import io.chronik.bench.report.HeadlineTable;
import io.chronik.bench.report.Results;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Measures the single-node rows of the headline table.
@Command(
        name = "quick",
        mixinStandardHelpOptions = true,
        description = "The headline rows that one node can show, beside Kafka, in under ten minutes. Saves nothing.",
        footer = {
            "",
            "Examples:",
            "  ./chronik bench quick",
            "  ./chronik bench quick --case 'app-full-*' --pairs 1    about two minutes",
            "",
            "Exit code: 0 all cases were measured, 1 one failed, 2 called wrongly."
        })
final class QuickCommand implements Callable<Integer> {
    private static final int MAX_WARM_UP_SECONDS = 20;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--case", description = "Names or globs; all headline cases without. May be repeated.")
    private List<String> cases = new ArrayList<>();

    @Option(names = "--pairs", description = "Runs of each broker and case (default: ${DEFAULT-VALUE}).")
    private int pairs = 3;

    @Option(names = "--seconds", description = "Measured part of each run (default: ${DEFAULT-VALUE}).")
    private double seconds = 5;

    @Option(names = "--work-dir", description = "Where the brokers write.")
    private Path work = Bench.defaultWork();

    @Override
    public Integer call() throws IOException {
        List<Case> selected = selected();
        Files.createDirectories(work);
        Directories.delete(work.resolve("logs"));
        Results results = new Results(Map.of("commit", Bench.commit()));
        // Only loads and starts: no faults.
        Comparison.Plan plan =
                new Comparison.Plan(pairs, seconds, 0, 0, pairs, new ApplicationOptions(seconds, MAX_WARM_UP_SECONDS));
        List<String> failures = new SideBySide(work, plan, brokers -> List.of(Cases.CHRONIK, Cases.KAFKA))
                .measure(selected, results, _ -> {});
        System.out.println(new HeadlineTable(results).renderMeasured());
        failures.forEach(System.out::println);
        return failures.isEmpty() ? 0 : 1;
    }

    private List<Case> selected() {
        if (spec == null) throw new IllegalStateException("picocli did not set the command");
        if (pairs < 1 || seconds <= 0)
            throw new ParameterException(spec.commandLine(), "--pairs and --seconds cannot be so small");
        return Bench.selected(spec, HeadlineTable.casesOfOneNode(), cases);
    }
}

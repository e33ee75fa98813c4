package io.chronik.bench;

import io.chronik.bench.report.Pages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Renders the tables in README.md and testing/bench/RESULTS.md.
@Command(
        name = "table",
        mixinStandardHelpOptions = true,
        description = "Renders the tables of README.md and testing/bench/RESULTS.md again from"
                + " testing/bench/results/*.json; the newest results of a case count.",
        footer = {
            "",
            "Examples:",
            "  ./chronik bench table",
            "  ./chronik bench table --prune                      after new measurements"
        })
final class TableCommand implements Callable<Integer> {
    @Option(names = "--prune", description = "Delete the results that no table shows anything of.")
    private boolean prune;

    @Override
    public Integer call() throws IOException {
        Pages pages = new Pages(Bench.home());
        if (prune) {
            for (Path deleted : pages.prune())
                System.out.println("deleted: " + Bench.home().relativize(deleted));
        }
        pages.rewrite();
        return 0;
    }
}

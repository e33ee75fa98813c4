package io.chronik.bench;

import io.chronik.bench.report.Pages;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// Renders the tables and the chart.
@Command(
        name = "table",
        mixinStandardHelpOptions = true,
        description = "Renders the tables of README.md and testing/bench/RESULTS.md, and the chart,"
                + " from testing/bench/results.json.")
final class TableCommand implements Callable<Integer> {
    @Override
    public Integer call() throws IOException {
        new Pages(Bench.home()).rewrite();
        return 0;
    }
}

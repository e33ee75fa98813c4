package io.chronik.bench;

import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Cases;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// Lists the names that `--case` accepts.
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        description = "The cases with their brokers, and which are on the page, testing/bench/RESULTS.md.")
final class ListCommand implements Callable<Integer> {
    @Override
    public Integer call() {
        for (Case each : Cases.all()) {
            String kind = switch (each) {
                case Case.Load load -> load.secured() ? "load (compare only)" : "load";
                case Case.App app -> app.isOnVolume() ? "volumes (compare only, as root)" : "load";
                case Case.Lifecycle _ -> "lifecycle (compare only)";
                case Case.Scale _ -> "scale (compare only)";
                case Case.Series _ -> "faults (compare only)";
            };
            String page = Cases.isOnPage(each.name()) ? "on the page" : "";
            System.out.printf("%-36s %-12s %-26s %s%n", each.name(), page, String.join(" ", each.brokers()), kind);
        }
        return 0;
    }
}

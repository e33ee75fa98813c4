package io.chronik.bench;

import io.chronik.bench.broker.Directories;
import io.chronik.bench.broker.KafkaRecipe;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Cases;
import io.chronik.bench.cases.Queries;
import io.chronik.bench.cases.Tiers;
import io.chronik.bench.load.Metric;
import io.chronik.bench.machine.DiskProbe;
import io.chronik.bench.report.Pages;
import io.chronik.bench.report.Results;
import io.chronik.bench.report.Table;
import io.chronik.bench.scale.ScaleOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Measures Chronik and Kafka in turns, saves the results, and renders the tables.
@Command(
        name = "compare",
        mixinStandardHelpOptions = true,
        description = "Alternates Chronik and Kafka with the same clients and loads. The cases on the page are saved in"
                + " testing/bench/results.json: they complete the results of the same commit, and"
                + " replace those of another.",
        footer = {
            "",
            "Examples:",
            "  ./chronik bench compare                                 the page, under 50 minutes",
            "  ./chronik bench compare --case 'queue-*-on-8'",
            "  ./chronik bench compare --case 'app-full-*' --pairs 3 --no-save",
            "  ./chronik bench compare --case start-stop --only chronik"
        })
final class CompareCommand implements Callable<Integer> {
    private static final List<String> HEAP_VARIABLES = List.of("CHRONIK_HEAP_OPTS", "KAFKA_HEAP_OPTS");

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--case", description = "Names or globs; those on the page without. May be repeated.")
    private List<String> cases = new ArrayList<>();

    @Option(names = "--pairs", description = "Runs of each broker and case (default: ${DEFAULT-VALUE}).")
    private int pairs = 5;

    @Option(
            names = "--seconds",
            description = "Measured part of each run, except in app-* and volume-* (default: 2; in scale-*, 20).")
    private @Nullable Double seconds;

    @Mixin
    private ApplicationOptions applications = new ApplicationOptions(null, 25);

    @Option(
            names = "--faults",
            description = "How often each kind of fault happens to Chronik (default: ${DEFAULT-VALUE}).")
    private int faults = 5;

    @Option(
            names = "--kafka-faults",
            description = "How often to Kafka, which needs up to 40 s each (default: ${DEFAULT-VALUE}).")
    private int kafkaFaults = 1;

    @Option(
            names = "--reference-runs",
            description = "Kafka's runs in the volume cases whose targets do not depend on it (default: 1),"
                    + " and in scale-* (default: all).")
    private @Nullable Integer referenceRuns;

    @Option(names = "--scale-size", description = "Multiplies the sizes of scale-* (default: ${DEFAULT-VALUE}).")
    private double scaleSize = ScaleOptions.DEFAULT.factor();

    @Option(
            names = "--scale-timeout",
            description = "Seconds that a phase of scale-* may take beyond --seconds (default: ${DEFAULT-VALUE}).")
    private int scaleTimeoutSeconds = ScaleOptions.DEFAULT.timeoutSeconds();

    @Option(
            names = "--quiet-minutes",
            description = "How long cluster-quiet, queue-soak and scale-churn last (default: ${DEFAULT-VALUE}).")
    private int quietMinutes = Cases.QUIET_MINUTES;

    @Option(
            names = "--tiers-gb",
            description =
                    "The size of the topics in tiers-join; the other tiers-* cases grow with it (default: ${DEFAULT-VALUE}).")
    private double tiersGb = Tiers.FULL_GB;

    @Option(
            names = "--query-records",
            description = "The records of the sql-*, search-* and iceberg-* cases (default: ${DEFAULT-VALUE}).")
    private int queryRecords = Queries.FULL_RECORDS;

    @Option(names = "--work-dir", description = "Where the brokers write.")
    private Path work = Bench.defaultWork();

    @Option(
            names = "--only",
            description = "Only these of chronik, kafka, kafka-fsync. May be repeated. Implies --no-save.")
    private List<String> only = new ArrayList<>();

    @Option(names = "--no-save", description = "Print only: no result file, no change to the pages.")
    private boolean unsaved;

    @Override
    public Integer call() throws IOException {
        List<Case> selected = selected();
        Files.createDirectories(work);
        Directories.delete(work.resolve("logs"));
        Results results = new Results(facts());
        Comparison.Plan plan = new Comparison.Plan(
                pairs,
                Objects.requireNonNullElse(seconds, 2.0),
                faults,
                kafkaFaults,
                Objects.requireNonNullElse(referenceRuns, 1),
                applications);
        List<String> failures = new SideBySide(work, plan, this::taking).measure(selected, results, each -> {
            if (isSaved(each)) new Pages(Bench.home()).save(results, each.name());
        });
        System.out.println(new Table(results).render());
        if (scaleSize != 1) System.out.println("The sizes of scale-* were multiplied by " + scaleSize + ".");
        if (selected.stream().anyMatch(this::isSaved))
            System.out.println("written: testing/bench/results.json, the tables and the chart");
        failures.forEach(System.out::println);
        return failures.isEmpty() ? 0 : 1;
    }

    private boolean isSaved(Case each) {
        return !unsaved && only.isEmpty() && Cases.isOnPage(each.name());
    }

    private List<Case> selected() {
        if (spec == null) throw new IllegalStateException("picocli did not set the command");
        for (String broker : only) {
            if (!Cases.BROKERS.contains(broker))
                throw new ParameterException(
                        spec.commandLine(), "--only takes one of " + Cases.BROKERS + ", not " + broker);
        }
        ScaleOptions scale = new ScaleOptions(
                scaleSize,
                Objects.requireNonNullElse(seconds, ScaleOptions.DEFAULT.seconds()),
                Objects.requireNonNullElse(referenceRuns, ScaleOptions.DEFAULT.kafkaRuns()),
                scaleTimeoutSeconds);
        if (pairs < 1
                || !scale.isValid()
                || faults < 1
                || kafkaFaults < 1
                || quietMinutes < 1
                || !applications.isValid())
            throw new ParameterException(spec.commandLine(), "all counts and durations must be more than 0");
        if (!(tiersGb >= 0.1)) throw new ParameterException(spec.commandLine(), "--tiers-gb must be at least 0.1");
        if (queryRecords < 10_000)
            throw new ParameterException(spec.commandLine(), "--query-records must be at least 10000");
        List<Case> all = Cases.all(quietMinutes, tiersGb, queryRecords, scale);
        List<Case> selected = Bench.selected(spec, all, cases).stream()
                .filter(each -> !cases.isEmpty() || Cases.isOnPage(each.name()))
                .toList();
        if (selected.stream().anyMatch(this::isSaved)
                && HEAP_VARIABLES.stream().anyMatch(name -> System.getenv(name) != null))
            throw new ParameterException(
                    spec.commandLine(),
                    "the tables are for the default heap: add --no-save, or unset "
                            + String.join(" and ", HEAP_VARIABLES));
        return selected;
    }

    private List<String> taking(List<String> brokers) {
        return brokers.stream()
                .filter(broker -> only.isEmpty() || only.contains(broker))
                .toList();
    }

    private Map<String, Object> facts() throws IOException {
        Map<String, Object> facts = Machine.facts(work);
        facts.put("date", LocalDate.now(ZoneOffset.UTC).toString());
        facts.put("commit", Bench.commit());
        facts.put(
                "chronik",
                "the distribution of this commit, bin/chronik start with its defaults, --http off; for loads, no initial rebalance delay");
        facts.put(
                "kafka",
                "4.4.0, flags " + KafkaRecipe.FLAGS + ", settings " + new TreeMap<>(KafkaRecipe.SINGLE_NODE)
                        + ", for loads " + new TreeMap<>(KafkaRecipe.STOPPED_BETWEEN_RUNS));
        facts.put(
                "threeNodes",
                "--node-id and --cluster; Kafka: broker and controller in each process, settings "
                        + new TreeMap<>(KafkaRecipe.CLUSTER));
        facts.put(Metric.SYNCED_WRITE_MS, DiskProbe.syncedWriteMs(work));
        return facts;
    }
}

package io.chronik.bench;

import io.chronik.bench.broker.Directories;
import io.chronik.bench.broker.KafkaRecipe;
import io.chronik.bench.cases.ApplicationRun;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Cases;
import io.chronik.bench.cases.Queries;
import io.chronik.bench.cases.Tiers;
import io.chronik.bench.probe.DiskProbe;
import io.chronik.bench.probe.MachineProbe;
import io.chronik.bench.report.Pages;
import io.chronik.bench.report.Results;
import io.chronik.bench.report.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        description = "Alternates Chronik, Kafka and Kafka with fsync, all with the same clients and loads.",
        footer = {
            "",
            "Examples:",
            "  ./chronik bench compare                                 everything, about eight hours",
            "  ./chronik bench compare --case 'app-*' --app-seconds 15",
            "  ./chronik bench compare --case 'sync-*' --pairs 3 --no-save",
            "  ./chronik bench compare --case start-stop --only chronik --no-save"
        })
final class CompareCommand implements Callable<Integer> {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private static final List<String> HEAP_VARIABLES = List.of("CHRONIK_HEAP_OPTS", "KAFKA_HEAP_OPTS");

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--case", description = "Names or globs; all of them without. May be repeated.")
    private List<String> cases = new ArrayList<>();

    @Option(names = "--pairs", description = "Runs of each broker and case (default: ${DEFAULT-VALUE}).")
    private int pairs = 5;

    @Option(
            names = "--seconds",
            description = "Measured part of each run, except in app-* (default: ${DEFAULT-VALUE}).")
    private double seconds = 2;

    @Mixin
    private ApplicationOptions applications = new ApplicationOptions(ApplicationRun.FULL_SECONDS, 40);

    @Option(
            names = "--faults",
            description = "How often each kind of fault happens to Chronik (default: ${DEFAULT-VALUE}).")
    private int faults = 20;

    @Option(
            names = "--kafka-faults",
            description = "How often to Kafka, which needs up to 40 s each (default: ${DEFAULT-VALUE}).")
    private int kafkaFaults = 4;

    @Option(
            names = "--quiet-minutes",
            description = "How long cluster-quiet and queue-soak last (default: ${DEFAULT-VALUE}).")
    private int quietMinutes = Cases.QUIET_MINUTES;

    @Option(
            names = "--tiers-gb",
            description =
                    "The size of the topics in tiers-join; the other tiers-* cases grow with it (default: ${DEFAULT-VALUE}).")
    private double tiersGb = Tiers.FULL_GB;

    @Option(
            names = "--query-records",
            description = "The records of the sql-* and search-* cases (default: ${DEFAULT-VALUE}).")
    private int queryRecords = Queries.FULL_RECORDS;

    @Option(names = "--work-dir", description = "Where the brokers write.")
    private Path work = Bench.defaultWork();

    @Option(names = "--only", description = "Only these of chronik, kafka, kafka-fsync. May be repeated.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--warm-pages",
            description =
                    "Gives every broker memory pages that were in use until just now; see testing/bench/RESULTS.md.")
    private boolean warmPages;

    @Option(names = "--no-save", description = "Print only: no result file, no change to the pages.")
    private boolean unsaved;

    @Override
    public Integer call() throws IOException {
        List<Case> selected = selected();
        Files.createDirectories(work);
        Directories.delete(work.resolve("logs"));
        String stamp = STAMP.format(Instant.now());
        Results results = new Results(facts(stamp));
        if (!unsaved) results.addLimits(MachineProbe.flat(MachineProbe.run(work)));
        Path directory = Bench.home().resolve(warmPages ? "testing/bench/results/warm" : "testing/bench/results");
        Path file = Files.createDirectories(directory).resolve(stamp + "-" + Bench.commit() + ".json");
        Comparison.Plan plan = new Comparison.Plan(pairs, seconds, faults, kafkaFaults, applications);
        List<String> failures = new SideBySide(work, warmPages, plan, this::taking).measure(selected, results, () -> {
            if (!unsaved) results.write(file);
        });
        System.out.println(new Table(List.of(results)).renderMeasured());
        if (!unsaved) {
            new Pages(Bench.home()).rewrite();
            System.out.println("written: " + Bench.home().relativize(file) + " and the tables");
        }
        failures.forEach(System.out::println);
        return failures.isEmpty() ? 0 : 1;
    }

    private List<Case> selected() {
        if (spec == null) throw new IllegalStateException("picocli did not set the command");
        for (String broker : only) {
            if (!Cases.BROKERS.contains(broker))
                throw new ParameterException(
                        spec.commandLine(), "--only takes one of " + Cases.BROKERS + ", not " + broker);
        }
        if (pairs < 1 || seconds <= 0 || faults < 1 || kafkaFaults < 1 || quietMinutes < 1 || !applications.isValid())
            throw new ParameterException(
                    spec.commandLine(), "--pairs, --faults, --kafka-faults and all durations must be more than 0");
        if (!(tiersGb >= 0.1)) throw new ParameterException(spec.commandLine(), "--tiers-gb must be at least 0.1");
        if (queryRecords < 10_000)
            throw new ParameterException(spec.commandLine(), "--query-records must be at least 10000");
        if (!unsaved && HEAP_VARIABLES.stream().anyMatch(name -> System.getenv(name) != null))
            throw new ParameterException(
                    spec.commandLine(),
                    "the tables are for the default heap: add --no-save, or unset "
                            + String.join(" and ", HEAP_VARIABLES));
        return Bench.selected(spec, Cases.all(quietMinutes, tiersGb, queryRecords), cases);
    }

    private List<String> taking(List<String> brokers) {
        return brokers.stream()
                .filter(broker -> only.isEmpty() || only.contains(broker))
                .toList();
    }

    private Map<String, Object> facts(String stamp) throws IOException {
        Map<String, Object> facts = Machine.facts(work);
        facts.put("at", stamp);
        facts.put("commit", Bench.commit());
        facts.put("pairs", pairs);
        facts.put("secondsOfARun", seconds);
        facts.put("appSeconds", applications.maxSeconds());
        facts.put("tiersGb", tiersGb);
        facts.put("faults", faults);
        facts.put("kafkaFaults", kafkaFaults);
        facts.put("warmPages", warmPages);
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
        try (DiskProbe probe = new DiskProbe(work)) {
            facts.put("fsyncMs", probe.fsyncMs());
        }
        return facts;
    }
}

package io.chronik.cli.node;

import io.chronik.cli.restore.RestorePreview;
import io.chronik.cli.seed.Seed;
import io.chronik.commands.output.HelpOption;
import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.host.logging.JavaLogging;
import io.chronik.host.logging.LogFormat;
import io.chronik.host.logging.Logging;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.protocol.Failure;
import io.chronik.server.feature.Features;
import io.chronik.server.feature.ServingContext;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// `chronik start`: runs a node in the foreground until it receives a signal.
///
/// Unlike other commands it uses no annotations, because the JVM generates a class for each annotation type, which
/// would delay every start.
public final class StartCommand implements Callable<Integer> {
    private final CommandSpec spec =
            CommandSpec.wrapWithoutInspection(this).name("start").addOption(HelpOption.spec());

    private final OptionSpec dataDir = add(OptionSpec.builder("-d", "--data-dir")
            .type(Path.class)
            .paramLabel("DIR")
            .description("The data directory (default: ./chronik-data)."));

    private final OptionSpec listen = add(OptionSpec.builder("--listen")
            .type(String.class)
            .paramLabel("HOST:PORT")
            .description("The listener for Kafka clients (default: 127.0.0.1:9092)."));

    private final OptionSpec internal = add(OptionSpec.builder("--internal")
            .type(String.class)
            .paramLabel("HOST:PORT")
            .description("The internal listener for replication and the metadata quorum (default: 127.0.0.1:9093)."));

    private final OptionSpec http = add(OptionSpec.builder("--http")
            .type(String.class)
            .paramLabel("HOST:PORT|off")
            .description("The HTTP listener for the console, metrics and health checks (default: 127.0.0.1:8080)."));

    private final OptionSpec portOffset = add(OptionSpec.builder("--port-offset")
            .type(Integer.class)
            .paramLabel("N")
            .description("Add this number to every port, to run several nodes on one machine."));

    private final OptionSpec nodeId = add(OptionSpec.builder("--node-id")
            .type(Integer.class)
            .paramLabel("N")
            .description("This node's ID in the cluster (default: 1)."));

    private final OptionSpec cluster = add(OptionSpec.builder("--cluster")
            .type(String.class)
            .paramLabel("ID@HOST:PORT,...")
            .description("Bootstrap a new cluster from these nodes, given by their internal addresses. Use the same"
                    + " list on each of them. This node's internal listener binds to its own address in the list."));

    private final OptionSpec join = add(OptionSpec.builder("--join")
            .type(String.class)
            .paramLabel("HOST:PORT[,...]")
            .description("Join an existing cluster through the internal address of one or more of its nodes. New"
                    + " nodes that all have the same list, and are in it, bootstrap a cluster together."));

    private final OptionSpec restore = add(OptionSpec.builder("--restore")
            .type(String.class)
            .paramLabel("URL")
            .description("Restore a new cluster from the backup in s3://BUCKET/PREFIX or file:///DIR. Use it on every"
                    + " node. It has no effect once the cluster is restored."));

    private final OptionSpec dryRun = add(OptionSpec.builder("--dry-run")
            .description("Show what --restore would restore, and exit without starting a node."));

    private final OptionSpec standalone = add(OptionSpec.builder("--standalone")
            .description("Bootstrap the cluster of the --join list on this node, as in kafka-storage format."));

    private final OptionSpec initialControllers = add(OptionSpec.builder("--initial-controllers")
            .type(String.class)
            .paramLabel("ID@HOST:PORT:DIR,...")
            .description("Bootstrap the cluster on these nodes and let the others join, as in kafka-storage format."));

    private final OptionSpec noInitialControllers = add(OptionSpec.builder("--no-initial-controllers")
            .description("Never bootstrap a cluster on this node, as in kafka-storage format."));

    private final OptionSpec config = add(OptionSpec.builder("-c", "--config")
            .type(Path.class)
            .paramLabel("FILE")
            .description("A server.properties file in Kafka's format."));

    private final OptionSpec sets = add(OptionSpec.builder("-s", "--set")
            .type(List.class)
            .auxiliaryTypes(String.class)
            .paramLabel("KEY=VALUE")
            .description("A broker setting, by its Kafka name. Can be repeated."));

    private final OptionSpec logFormat = add(OptionSpec.builder("--log-format")
            .type(LogFormat.class)
            .paramLabel("text|json")
            .description("The format of the log on standard error (default: $CHRONIK_LOG_FORMAT, or text)."));

    private final OptionSpec seed = add(OptionSpec.builder("--seed")
            .type(Path.class)
            .paramLabel("FILE")
            .description("A JSON Lines file of topics to create if they do not exist, and their initial records:"
                    + " {\"topic\":\"orders\", \"partitions\":3} and {\"topic\":\"orders\", \"value\":\"tea\"}."
                    + " It can also register schemas, {\"subject\":\"orders-value\", \"schemaFile\":\"order.avsc\"},"
                    + " which a record names with \"valueSubject\"."));

    private final OptionSpec demo =
            add(OptionSpec.builder("--demo").description("Run `chronik demo` inside the node."));

    private final OptionSpec debug =
            add(OptionSpec.builder("--debug").description("Log at DEBUG level, and print stack traces."));

    public StartCommand() {
        spec.usageMessage()
                .description(
                        "Start a node in the foreground.",
                        "No configuration is required. SIGTERM or Ctrl-C shuts it down cleanly.")
                .footer(
                        "",
                        "Examples:",
                        "  chronik start",
                        "  chronik start --demo",
                        "  chronik start --data-dir /var/lib/chronik --config /etc/chronik/server.properties",
                        "  chronik start --port-offset 100 --data-dir second-data --set num.partitions=6",
                        "  chronik start --listen 127.0.0.1:19092 --http off",
                        "  chronik start --node-id 1 --cluster 1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093",
                        "  chronik start --node-id 4 --join 10.0.0.1:9093",
                        "  chronik start --restore s3://backups/prod",
                        "",
                        "Flags and --set override KAFKA_* environment variables, which override the"
                                + " --config file.");
    }

    /// The picocli model of this command.
    public CommandSpec spec() {
        return spec;
    }

    private OptionSpec add(OptionSpec.Builder builder) {
        OptionSpec option = builder.build();
        spec.addOption(option);
        return option;
    }

    private static boolean isSet(OptionSpec flag) {
        return Boolean.TRUE.equals(flag.getValue());
    }

    @Override
    public Integer call() {
        configureLogging();
        NodeConfig settings = load(System.getenv());
        if (isSet(dryRun))
            return RestorePreview.print(settings, spec.commandLine().getOut());
        return new NodeProcess(settings, spec.commandLine().getOut(), seeding(System.getenv()), isSet(demo)).run();
    }

    /// Reads the seed before the node starts, so that an invalid one changes nothing on disk.
    private Consumer<ServingContext> seeding(Map<String, String> environment) {
        Path file = seed.getValue();
        if (file == null && !environment.containsKey(Seed.VARIABLE)) return _ -> {};
        Seed read = Seed.read(file, environment);
        return node -> read.apply(node.clientProperties());
    }

    /// Must run before anything is logged, because Logback reads these properties when it initializes.
    private void configureLogging() {
        LogFormat format = logFormat.getValue();
        if (format != null) {
            System.setProperty(Logging.FORMAT_PROPERTY, format.name().toLowerCase(Locale.ROOT));
        }
        if (isSet(debug)) {
            System.setProperty(Logging.LEVEL_PROPERTY, "DEBUG");
        }
        JavaLogging.bridge();
    }

    /// The settings from `--set`, plus those that `--restore` and the `kafka-storage format` options translate to.
    private List<String> settings() {
        List<String> initial = new ArrayList<>();
        if (isSet(standalone)) initial.add("standalone");
        if (isSet(noInitialControllers)) initial.add("none");
        if (initialControllers.getValue() != null) initial.add(initialControllers.getValue());
        if (initial.size() > 1) {
            throw new ParameterException(
                    spec.commandLine(),
                    "use only one of --standalone, --initial-controllers and --no-initial-controllers");
        }
        List<String> all = new ArrayList<>(Objects.<List<String>>requireNonNullElse(sets.getValue(), List.of()));
        initial.forEach(value -> all.add("chronik.initial.controllers=" + value));
        if (restore.getValue() != null) all.add("chronik.restore.url=" + restore.getValue());
        return all;
    }

    /// Loads the node's configuration. The loader decides the precedence of the sources.
    NodeConfig load(Map<String, String> environment) {
        if (cluster.getValue() != null && join.getValue() != null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "use either --cluster, which bootstraps a new cluster, or --join, which joins an"
                            + " existing one");
        }
        StartFlags flags = new StartFlags(
                dataDir.getValue(),
                listen.getValue(),
                internal.getValue(),
                http.getValue(),
                portOffset.getValue(),
                nodeId.getValue(),
                cluster.getValue(),
                join.getValue());
        try {
            return new NodeConfigLoader(new KafkaConfigCatalog(), Features.discover()::checkSettings)
                    .load(config.getValue(), environment, settings(), flags);
        } catch (ConfigProblem problem) {
            PrintWriter err = spec.commandLine().getErr();
            List<String> lines = problem.lines();
            lines.subList(0, lines.size() - 1).forEach(line -> err.println("chronik: " + line));
            throw new Failure(lines.getLast(), problem);
        }
    }
}

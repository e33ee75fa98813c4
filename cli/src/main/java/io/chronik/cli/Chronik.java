package io.chronik.cli;

import io.chronik.cli.client.CommandGroup;
import io.chronik.cli.cluster.ClusterCommand;
import io.chronik.cli.cluster.HealthCommand;
import io.chronik.cli.completion.CompletionCommand;
import io.chronik.cli.dev.DevCommand;
import io.chronik.cli.generate.GenerateCommand;
import io.chronik.cli.group.GroupCommand;
import io.chronik.cli.member.NodeCommand;
import io.chronik.cli.metadata.MetadataCommand;
import io.chronik.cli.node.StartCommand;
import io.chronik.cli.output.HelpCommand;
import io.chronik.cli.output.HelpOption;
import io.chronik.cli.output.Terminal;
import io.chronik.cli.output.Version;
import io.chronik.cli.record.ConsumeCommand;
import io.chronik.cli.record.ProduceCommand;
import io.chronik.cli.security.SecurityCommand;
import io.chronik.cli.seed.DemoCommand;
import io.chronik.cli.segment.LogCommand;
import io.chronik.cli.topic.TopicCommand;
import io.chronik.cli.transaction.TransactionCommand;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/// The `chronik` command. Exit codes: 0 done, 1 failed, 2 the command line makes no sense.
///
/// It has no annotations, so that a node starts without any: see [StartCommand].
public final class Chronik implements Callable<Integer> {
    private static final String HELP = "help";
    private static final int WIDEST_HELP = 100;
    /// picocli takes no less.
    private static final int NARROWEST_HELP = 55;

    private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this);

    private Chronik() {
        spec.name("chronik")
                .addOption(HelpOption.spec())
                .addOption(OptionSpec.builder("-V", "--version")
                        .versionHelp(true)
                        .description("Show the version.")
                        .build())
                .usageMessage()
                .description("A durable event log that Kafka clients use.")
                .synopsisSubcommandLabel("COMMAND")
                .footer(
                        "",
                        "Examples:",
                        "  chronik start                                start a node on 127.0.0.1:9092",
                        "  echo hello | chronik produce greetings       produce a record",
                        "  chronik consume greetings -e                 print the topic",
                        "",
                        "Each command has its own --help. CHRONIK_BOOTSTRAP names the cluster for all of them.");
    }

    public static void main(String[] args) {
        prepare(args);
        PrintWriter out = Terminal.OUT.writer();
        PrintWriter err = Terminal.ERR.writer();
        CommandLine line = commandLine(args).setOut(out).setErr(err);
        int exitCode = line.setExecutionStrategy(Chronik::run).execute(args);
        out.flush();
        err.flush();
        if (exitCode != 0 || !StartupOptimizations.endsWithThisThread()) System.exit(exitCode);
    }

    /// Help is our own text and may be bold on a terminal; all else goes through writers that obey nobody.
    private static int run(ParseResult parsed) {
        boolean help = parsed.asCommandLineList().stream()
                .anyMatch(command -> command.isUsageHelpRequested()
                        || command.getCommandSpec().helpCommand());
        if (!help) {
            return new RunLast().execute(parsed);
        }
        PrintWriter out = Terminal.OUT.styledWriter();
        parsed.commandSpec().commandLine().setOut(out);
        int exitCode = new RunLast().execute(parsed);
        out.flush();
        return exitCode;
    }

    /// The command line that `args` need: making a command's model costs start-up time, so only the command that is
    /// named is made, and all of them when none is.
    public static CommandLine commandLine(String... args) {
        Map<String, Supplier<Object>> commands = commands();
        CommandLine line = new CommandLine(new Chronik().spec);
        List<String> named =
                Arrays.stream(args).filter(arg -> !arg.startsWith("-")).limit(1).toList();
        boolean one = !named.isEmpty() && !named.contains(HELP) && commands.containsKey(named.getFirst());
        List<String> following = one && named.contains(args[0]) ? List.of(args).subList(1, args.length) : List.of();
        commands.forEach((name, maker) -> {
            if (!one || name.equals(named.getFirst())) {
                line.addSubcommand(name, CommandGroup.model(maker.get(), following));
            }
        });
        Optional.ofNullable(line.getSubcommands().get(HELP))
                .ifPresent(help -> help.getCommandSpec().usageMessage().hidden(false));
        line.getCommandSpec().version("chronik " + Version.text());
        ErrorReporter errors = new ErrorReporter();
        return line.setExecutionExceptionHandler(errors)
                .setParameterExceptionHandler(errors)
                .setAbbreviatedOptionsAllowed(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpAutoWidth(false)
                .setUsageHelpWidth(helpWidth(System.getenv("COLUMNS")));
    }

    private static Map<String, Supplier<Object>> commands() {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("start", () -> new StartCommand().spec());
        commands.put("topic", TopicCommand::new);
        commands.put("produce", ProduceCommand::new);
        commands.put("consume", ConsumeCommand::new);
        commands.put("group", GroupCommand::new);
        commands.put("transactions", TransactionCommand::new);
        commands.put("cluster", ClusterCommand::new);
        commands.put("node", NodeCommand::new);
        commands.put("health", HealthCommand::new);
        commands.put("security", SecurityCommand::new);
        commands.put("demo", DemoCommand::new);
        commands.put("dev", DevCommand::new);
        commands.put("generate", GenerateCommand::new);
        commands.put("log", LogCommand::new);
        commands.put("metadata", MetadataCommand::new);
        commands.put("version", VersionCommand::new);
        commands.put("completion", () -> new CompletionCommand(Chronik::commandLine));
        commands.put(HELP, HelpCommand::new);
        return commands;
    }

    @Override
    public Integer call() {
        PrintWriter err = spec.commandLine().getErr();
        err.println("chronik: say what to do: " + String.join(", ", CommandGroup.commands(spec)));
        err.println();
        err.println("First start a node, then use it from another terminal:");
        err.println("  chronik start");
        err.println("  echo hello | chronik produce greetings");
        err.println("  chronik consume greetings -e");
        err.println();
        err.println("`chronik --help` says what each command does, `chronik topic --help` more about one.");
        err.flush();
        return CommandLine.ExitCode.USAGE;
    }

    /// As wide as the terminal, which the launcher tells, within what reads well.
    static int helpWidth(@Nullable String columns) {
        return columns == null || !columns.matches("[0-9]{1,4}")
                ? WIDEST_HELP
                : Math.clamp(Integer.parseInt(columns), NARROWEST_HELP, WIDEST_HELP);
    }

    /// Sets the process up for what `args` ask. A command with `--debug` takes no short cuts, and has a log.
    public static void prepare(String[] args) {
        List<String> given = Arrays.asList(args);
        if (!given.isEmpty() && given.getFirst().equals("start")) StartupOptimizations.ofNode();
        else if (!given.contains("--debug")) StartupOptimizations.ofCommand();
    }
}

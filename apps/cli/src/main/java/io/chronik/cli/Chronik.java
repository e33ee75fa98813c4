package io.chronik.cli;

import io.chronik.commands.client.CommandGroup;
import io.chronik.commands.output.BuildVersion;
import io.chronik.commands.output.HelpOption;
import io.chronik.commands.output.Terminal;
import io.chronik.host.startup.ReachedCaps;
import java.io.PrintWriter;
import java.text.DecimalFormatSymbols;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/// The entry point of the `chronik` command. Exits with 0 on success, 1 on failure and 2 on a usage error.
///
/// The root command is built without annotations, so that starting a node loads no annotation classes (see
/// `StartCommand`). [Commands] lists the subcommands.
public final class Chronik implements Callable<Integer> {
    private static final int WIDEST_HELP = 100;
    /// The smallest width that picocli accepts.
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
                .description("A durable event log that speaks the Kafka protocol.")
                .synopsisSubcommandLabel("COMMAND")
                .footer(
                        "",
                        "Examples:",
                        "  chronik start                                start a node on 127.0.0.1:9092",
                        "  echo hello | chronik produce greetings       produce a record",
                        "  chronik consume greetings -e                 print the topic's records",
                        "",
                        "Run `chronik COMMAND --help` for details. Set CHRONIK_BOOTSTRAP to choose the cluster.");
    }

    public static void main(String[] args) {
        try {
            execute(args);
        } catch (Error failure) {
            // Other threads would keep the process alive. Only the JDK is used, because any jar may be missing.
            System.err.println("chronik: " + failure + "; check the Java runtime and the jars of this installation");
            if (List.of(args).contains("--debug")) failure.printStackTrace(System.err);
            System.exit(1);
        }
    }

    /// Kafka's libraries format the names of metadata snapshots in the default locale, and cannot read other digits.
    private static void useAsciiDigits() {
        Locale locale = Locale.getDefault(Locale.Category.FORMAT);
        // English is not looked up, because that would load the locale data at each start.
        if (locale.getLanguage().equals("en") && !locale.hasExtensions()) return;
        if (DecimalFormatSymbols.getInstance(locale).getZeroDigit() != '0')
            Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
    }

    private static void execute(String[] args) {
        useAsciiDigits();
        prepare(args);
        PrintWriter out = Terminal.OUT.writer();
        PrintWriter err = Terminal.ERR.writer();
        CommandLine line = commandLine(args).setOut(out).setErr(err);
        int exitCode = line.setExecutionStrategy(Chronik::run).execute(args);
        out.flush();
        err.flush();
        if (exitCode != 0 || !StartupOptimizations.endsWithThisThread()) System.exit(exitCode);
    }

    /// Help is trusted text and may use bold on a terminal. All other output goes through writers that escape
    /// control characters.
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

    /// Builds the picocli model for `args`. Building a command's model costs start time, so this builds only the
    /// command that `args` name, or all commands if they name none.
    public static CommandLine commandLine(String... args) {
        Map<String, Supplier<Object>> commands = Commands.all();
        CommandLine line = new CommandLine(new Chronik().spec);
        List<String> named =
                Arrays.stream(args).filter(arg -> !arg.startsWith("-")).limit(1).toList();
        boolean one = !named.isEmpty() && !named.contains(Commands.HELP) && commands.containsKey(named.getFirst());
        List<String> following = one && named.contains(args[0]) ? List.of(args).subList(1, args.length) : List.of();
        commands.forEach((name, factory) -> {
            if (!one || name.equals(named.getFirst())) {
                line.addSubcommand(name, CommandGroup.model(factory.get(), following));
            }
        });
        Optional.ofNullable(line.getSubcommands().get(Commands.HELP))
                .ifPresent(help -> help.getCommandSpec().usageMessage().hidden(false));
        if (!one) line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandsByTask());
        line.getCommandSpec().version("chronik " + BuildVersion.withCommit());
        ErrorReporter errors = new ErrorReporter();
        return line.setExecutionExceptionHandler(errors)
                .setParameterExceptionHandler(errors)
                .setAbbreviatedOptionsAllowed(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpAutoWidth(false)
                .setUsageHelpWidth(helpWidth(System.getenv("COLUMNS")));
    }

    @Override
    public Integer call() {
        PrintWriter err = spec.commandLine().getErr();
        err.println("chronik: missing command; choose one of: " + String.join(", ", CommandGroup.commands(spec)));
        err.println();
        err.println("To get started, start a node and use it from another terminal:");
        err.println("  chronik start");
        err.println("  echo hello | chronik produce greetings");
        err.println("  chronik consume greetings -e");
        err.println();
        err.println("Run `chronik --help` for a summary of all commands, or `chronik COMMAND --help` for details.");
        err.flush();
        return CommandLine.ExitCode.USAGE;
    }

    /// The terminal's width, which the launcher passes in `COLUMNS`, limited to a readable range.
    static int helpWidth(@Nullable String columns) {
        return columns == null || !columns.matches("[0-9]{1,4}")
                ? WIDEST_HELP
                : Math.clamp(Integer.parseInt(columns), NARROWEST_HELP, WIDEST_HELP);
    }

    /// Applies the [StartupOptimizations] that suit `args`. A command with `--debug` gets none, so that it has a
    /// log.
    public static void prepare(String[] args) {
        ReachedCaps.recordIfRequested();
        List<String> given = Arrays.asList(args);
        if (!given.isEmpty() && given.getFirst().equals("start")) StartupOptimizations.ofNode();
        else if (!given.contains("--debug")) StartupOptimizations.ofCommand();
    }
}

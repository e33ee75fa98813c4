package io.chronik.cli.client;

import io.chronik.cli.output.HelpCommand;
import io.chronik.cli.output.HelpOption;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// A command that only groups others (`topic`, `group`): alone it is a usage error that shows what there is.
@Command(subcommands = HelpCommand.class)
public abstract class CommandGroup implements Runnable {
    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Mixin
    @SuppressWarnings("unused") // read by picocli
    private final HelpOption help = new HelpOption();

    private final List<Object> subcommands;

    protected CommandGroup(Object... subcommands) {
        this.subcommands = List.of(subcommands);
    }

    /// The model of any command, for the arguments that follow its name. A model costs start-up time, so of a noun's
    /// verbs only the one that is named gets one, and all when none is.
    public static CommandLine model(Object command, List<String> following) {
        CommandLine line = new CommandLine(command);
        if (!(command instanceof CommandGroup group)) return line;
        String word = following.isEmpty() ? "" : following.getFirst();
        group.subcommands.stream()
                .filter(subcommand -> isNamed(subcommand, word))
                .findFirst()
                .ifPresentOrElse(
                        subcommand -> line.addSubcommand(model(subcommand, following.subList(1, following.size()))),
                        () -> group.subcommands.forEach(
                                subcommand -> line.addSubcommand(model(subcommand, List.of()))));
        return line;
    }

    private static boolean isNamed(Object command, String word) {
        Command annotation = command.getClass().getAnnotation(Command.class);
        return annotation.name().equals(word) || List.of(annotation.aliases()).contains(word);
    }

    @Override
    public final void run() {
        throw new ParameterException(
                spec.commandLine(), "missing command; choose one of: " + String.join(", ", commands(spec)));
    }

    /// The names of its commands, without aliases.
    public static List<String> commands(CommandSpec spec) {
        return spec.subcommands().values().stream()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .map(CommandLine::getCommandName)
                .distinct()
                .toList();
    }
}

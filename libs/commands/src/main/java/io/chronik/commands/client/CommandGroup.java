package io.chronik.commands.client;

import io.chronik.commands.output.HelpCommand;
import io.chronik.commands.output.HelpOption;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// A command that only groups subcommands, such as `topic`. Running it without one is a usage error that lists
/// them.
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

    /// Builds the picocli model of any command, given the arguments that follow its name. Building a model costs
    /// start time, so a group gets only the subcommand that the arguments name, or all of them if they name none.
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

    /// The names of the visible subcommands, without aliases.
    public static List<String> commands(CommandSpec spec) {
        return spec.subcommands().values().stream()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .map(CommandLine::getCommandName)
                .distinct()
                .toList();
    }
}

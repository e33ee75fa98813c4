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

    private final List<Object> verbs;

    protected CommandGroup(Object... verbs) {
        this.verbs = List.of(verbs);
    }

    /// The model of any command, for the arguments that follow its name. A model costs start-up time, so of a noun's
    /// verbs only the one that is named gets one, and all when none is.
    public static CommandLine model(Object command, List<String> following) {
        CommandLine line = new CommandLine(command);
        if (!(command instanceof CommandGroup noun)) return line;
        String word = following.isEmpty() ? "" : following.getFirst();
        noun.verbs.stream()
                .filter(verb ->
                        verb.getClass().getAnnotation(Command.class).name().equals(word))
                .findFirst()
                .ifPresentOrElse(
                        verb -> line.addSubcommand(model(verb, following.subList(1, following.size()))),
                        () -> noun.verbs.forEach(verb -> line.addSubcommand(model(verb, List.of()))));
        return line;
    }

    @Override
    public final void run() {
        throw new ParameterException(spec.commandLine(), "say what to do: " + String.join(", ", commands(spec)));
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

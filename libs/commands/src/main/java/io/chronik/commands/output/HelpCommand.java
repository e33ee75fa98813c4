package io.chronik.commands.output;

import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.ColorScheme;
import picocli.CommandLine.IHelpCommandInitializable2;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.UnmatchedArgumentException;

/// `chronik help topic create` and `chronik topic help create`, which print the same as `chronik topic create
/// --help`.
@Command(name = "help", helpCommand = true, hidden = true, description = "Show the help for a command.")
public final class HelpCommand implements Runnable, IHelpCommandInitializable2 {
    /// What picocli provides before it runs a help command.
    private record Context(CommandLine command, ColorScheme colors, PrintWriter out) {}

    private @Nullable Context context;

    @Mixin
    @SuppressWarnings("unused") // read by picocli
    private final HelpOption help = new HelpOption();

    @Parameters(paramLabel = "COMMAND", arity = "0..*", description = "The command, such as topic create.")
    private List<String> names = List.of();

    @Override
    public void init(CommandLine command, ColorScheme colors, PrintWriter out, PrintWriter err) {
        context = new Context(command, colors, out);
    }

    @Override
    public void run() {
        if (context == null) {
            throw new IllegalStateException("picocli runs a help command only after init");
        }
        CommandLine command = context.command.getParent();
        for (String name : names) {
            CommandLine next = command.getSubcommands().get(name);
            if (next == null) {
                throw new UnmatchedArgumentException(command, List.of(name));
            }
            command = next;
        }
        command.usage(context.out, context.colors);
    }
}

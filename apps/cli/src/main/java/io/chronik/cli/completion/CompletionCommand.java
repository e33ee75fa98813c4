package io.chronik.cli.completion;

import io.chronik.commands.client.BaseCommand;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik completion`.
@Command(
        name = "completion",
        description = {
            "Print a shell completion script.",
            "It completes commands, options, and the names of topics and groups."
        },
        subcommands = NamesCommand.class,
        synopsisSubcommandLabel = "",
        footer = {
            "",
            "Examples:",
            "  source <(chronik completion bash)        add this line to ~/.bashrc to make it permanent",
            "  source <(chronik completion zsh)         add this line to ~/.zshrc, after compinit",
            "  chronik completion fish > ~/.config/fish/completions/chronik.fish",
            "",
            "The distribution also includes the scripts in share/.",
        })
public final class CompletionCommand extends BaseCommand {

    @Parameters(paramLabel = "bash|zsh|fish", arity = "0..1", description = "The shell to print the script for.")
    private @Nullable Shell shell;

    @Option(
            names = "--share",
            paramLabel = "DIR",
            hidden = true,
            description = "Write the scripts of all shells to their standard locations under this directory.")
    private @Nullable Path share;

    private final Supplier<CommandLine> commands;

    /// `commands` builds the model of all commands.
    public CompletionCommand(Supplier<CommandLine> commands) {
        this.commands = commands;
    }

    @Override
    public Integer call() {
        if (shell == null && share == null) {
            throw usage("missing shell; choose bash, zsh or fish");
        }
        Map<String, List<String>> words = CompletionWords.of(commands.get());
        if (share != null) {
            write(share, words);
        }
        if (shell != null) {
            PrintWriter out = spec.commandLine().getOut();
            out.print(shell.script(words));
            out.flush();
        }
        return 0;
    }

    private static void write(Path share, Map<String, List<String>> words) {
        for (Shell shell : Shell.values()) {
            Path file = share.resolve(shell.place());
            try {
                Files.createDirectories(file.resolveSibling(""));
                Files.writeString(file, shell.script(words));
            } catch (IOException e) {
                throw new Failure("cannot write " + file + ": " + e.getMessage(), e);
            }
        }
    }
}

package io.chronik.cli;

import java.util.LinkedHashMap;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;

/// Puts headings into the command list of `chronik --help`. They are indented by one space, because scripts take
/// an unindented line for the end of the list, and two spaces for a command.
final class CommandsByTask implements IHelpSectionRenderer {
    @Override
    public String render(Help help) {
        StringBuilder list = new StringBuilder();
        Commands.byTask().forEach((heading, commands) -> {
            var ofTask = new LinkedHashMap<>(help.subcommands());
            ofTask.values()
                    .removeIf(command ->
                            !commands.containsKey(command.commandSpec().name()));
            if (!ofTask.isEmpty()) list.append("%n %s%n".formatted(heading)).append(help.commandList(ofTask));
        });
        return list.toString();
    }
}

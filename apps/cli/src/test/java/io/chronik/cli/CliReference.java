package io.chronik.cli;

import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.output.Output;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Renders the picocli model as Markdown: the shared options once, then a section for each command.
final class CliReference {
    /// Options that many commands take through a mixin. `title` is also the heading of their section.
    private record SharedOptions(String title, Class<?> mixin) {
        List<OptionSpec> in(CommandSpec command) {
            return command.mixins().values().stream()
                    .filter(each -> mixin.isInstance(each.userObject()))
                    .flatMap(each -> each.options().stream())
                    .toList();
        }
    }

    private static final List<SharedOptions> SHARED = List.of(
            new SharedOptions("connection options", ConnectionOptions.class),
            new SharedOptions("output options", Output.class));

    private final StringBuilder text = new StringBuilder();
    /// The first name of each command class, for commands that are registered twice.
    private final Map<Class<?>, String> firstNames = new HashMap<>();

    private CliReference() {}

    static String markdown(CommandSpec root) {
        CliReference reference = new CliReference();
        reference.paragraph("## Commands");
        reference.subcommandTable(root);
        reference.paragraph("Every command takes `-h` or `--help`. `chronik -V` or `--version` prints the version.");
        SHARED.forEach(shared -> reference.sharedOptions(root, shared));
        subcommands(root).forEach(reference::command);
        return reference.text.toString();
    }

    private void sharedOptions(CommandSpec root, SharedOptions shared) {
        paragraph("### " + Character.toUpperCase(shared.title.charAt(0)) + shared.title.substring(1));
        argumentTable(descendants(root)
                .map(shared::in)
                .filter(options -> !options.isEmpty())
                .findFirst()
                .orElseThrow());
    }

    private void command(CommandSpec command) {
        String name = command.qualifiedName();
        paragraph((command.parent().parent() == null ? "## " : "### ") + name);
        String firstName = firstNames.putIfAbsent(command.userObject().getClass(), name);
        if (firstName != null) {
            paragraph("The same as " + link("`" + firstName + "`", firstName) + ".");
            return;
        }
        paragraph(prose(command.usageMessage().description()));
        if (command.aliases().length > 0) paragraph("Aliases: " + code(Arrays.stream(command.aliases())) + ".");
        if (subcommands(command).isEmpty()) arguments(command);
        else subcommandTable(command);
        footer(command.usageMessage().footer());
        subcommands(command).forEach(this::command);
    }

    private void arguments(CommandSpec command) {
        List<ArgSpec> own = new ArrayList<>(command.positionalParameters());
        command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp())
                .forEach(own::add);
        List<String> links = new ArrayList<>();
        for (SharedOptions shared : SHARED) {
            if (own.removeAll(shared.in(command))) links.add(link(shared.title, shared.title));
        }
        paragraph("    " + command.qualifiedName()
                + (own.stream().anyMatch(ArgSpec::isOption) || !links.isEmpty() ? " [OPTIONS]" : "")
                + command.positionalParameters().stream()
                        .map(parameter -> " " + synopsis(command, parameter))
                        .collect(Collectors.joining()));
        if (!own.isEmpty()) argumentTable(own);
        if (!links.isEmpty()) paragraph("Also takes the " + String.join(" and the ", links) + ".");
    }

    private void argumentTable(List<? extends ArgSpec> arguments) {
        paragraph("| Argument | Description |\n|---|---|");
        for (ArgSpec argument : arguments) {
            String required = argument.isOption() && argument.required() ? "Required. " : "";
            row(label(argument), required + prose(argument.description()));
        }
    }

    private void subcommandTable(CommandSpec command) {
        paragraph("| Command | Description |\n|---|---|");
        for (CommandSpec sub : subcommands(command)) {
            row(
                    link("`" + sub.name() + "`", sub.qualifiedName()),
                    prose(sub.usageMessage().description()[0]));
        }
    }

    /// Blank lines separate a footer's blocks. An indented line is an example, and anything else is prose.
    private void footer(String[] lines) {
        for (String block : String.join("\n", lines).strip().split("\n\n", -1)) {
            if (block.startsWith("Examples:\n")) {
                paragraph("Examples:");
                paragraph(block.lines()
                        .skip(1)
                        .map(line -> "  " + line.replace("%%", "%"))
                        .collect(Collectors.joining("\n")));
            } else {
                paragraph(prose(block));
            }
        }
    }

    private void paragraph(String paragraph) {
        text.append('\n').append(paragraph).append('\n');
    }

    private void row(String first, String second) {
        text.append("| %s | %s |\n".formatted(first.replace("|", "\\|"), second.replace("|", "\\|")));
    }

    private static String label(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) return "`" + argument.paramLabel() + "`";
        Stream<String> negated =
                option.negatable() ? Stream.of("--no-" + option.longestName().substring(2)) : Stream.of();
        return code(Stream.concat(Arrays.stream(option.names()), negated))
                + (option.arity().max() == 0 ? "" : " `" + option.paramLabel() + "`");
    }

    /// A parameter that precedes a required one cannot be omitted, whatever its arity.
    private static String synopsis(CommandSpec command, PositionalParamSpec parameter) {
        boolean optional = command.positionalParameters().stream()
                .dropWhile(other -> !other.equals(parameter))
                .allMatch(other -> other.arity().min() == 0);
        String label = parameter.paramLabel()
                + (parameter.splitRegex().isEmpty() ? "" : "[,...]")
                + (parameter.arity().max() > 1 ? "..." : "");
        return optional ? "[" + label + "]" : label;
    }

    /// Undoes picocli's escape, and escapes the characters that Markdown would interpret.
    private static String prose(String... lines) {
        return String.join(" ", lines).replace("%%", "%").replaceAll("[\\\\*$]", "\\\\$0");
    }

    private static String code(Stream<String> words) {
        return words.map(word -> "`" + word + "`").collect(Collectors.joining(", "));
    }

    private static String link(String label, String heading) {
        return "[" + label + "](#" + heading.replace(' ', '-') + ")";
    }

    private static Stream<CommandSpec> descendants(CommandSpec command) {
        return subcommands(command).stream().flatMap(sub -> Stream.concat(Stream.of(sub), descendants(sub)));
    }

    /// Each once, although picocli lists a command under every alias.
    private static List<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(sub -> !sub.usageMessage().hidden() && !sub.helpCommand())
                .toList();
    }
}

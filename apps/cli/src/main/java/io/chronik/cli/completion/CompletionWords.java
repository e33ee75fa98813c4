package io.chronik.cli.completion;

import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Derives from the picocli model what can follow each command. The scripts read it as lines of the form
/// `word|what|description`, where `what` is:
///
/// - `>` for a subcommand;
/// - `.` for an option without a value, and for `help`, which any command can follow;
/// - `=a b` for an option with a value, and the values to offer. `@topics`, `@groups`, `@nodes`, `@transactions`,
///   `@subjects`, `@links`, `@clients` and `@files` stand for names that the script looks up;
/// - `~name` for an alias of `name`.
///
/// The words `<1>`, `<2>` and so on stand for the positional argument at that place, and `<*>` for any number of them.
final class CompletionWords {
    /// Literal values in a label such as `HOST:PORT|off`.
    private static final String LITERAL = "[a-z0-9_]+";

    private CompletionWords() {}

    /// The lines by command path: empty for `chronik` itself, otherwise like `/topic/create`.
    static Map<String, List<String>> of(CommandLine root) {
        Map<String, List<String>> words = new LinkedHashMap<>();
        add("", root.getCommandSpec(), words);
        return words;
    }

    private static void add(String path, CommandSpec command, Map<String, List<String>> words) {
        List<String> lines = new ArrayList<>();
        words.put(path, lines);
        for (CommandSpec sub : visible(command)) {
            lines.add(line(
                    sub.name(),
                    sub.helpCommand() ? "." : ">",
                    sub.usageMessage().description()));
        }
        visible(command).forEach(sub -> others(sub.name(), List.of(sub.aliases()), lines));
        for (OptionSpec option : command.options()) {
            if (!option.hidden()) {
                addOption(option, lines);
            }
        }
        command.negatedOptionsMap().forEach((name, option) -> lines.add(line(name, ".", option.description())));
        for (PositionalParamSpec argument : command.positionalParameters()) {
            String word =
                    argument.arity().max() > 1 ? "<*>" : "<" + (argument.index().min() + 1) + ">";
            lines.add(line(word, "=" + values(argument), argument.description()));
        }
        visible(command).stream()
                .filter(sub -> !sub.helpCommand())
                .forEach(sub -> add(path + "/" + sub.name(), sub, words));
    }

    private static Collection<CommandSpec> visible(CommandSpec command) {
        return command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(sub -> !sub.usageMessage().hidden())
                .distinct()
                .toList();
    }

    /// The first long name is the one that is offered.
    private static void addOption(OptionSpec option, List<String> lines) {
        List<String> names = Arrays.asList(option.names());
        String main =
                names.stream().filter(name -> name.startsWith("--")).findFirst().orElse(names.getFirst());
        String what = option.arity().max() == 0 ? "." : "=" + values(option);
        lines.add(line(main, what, option.description()));
        others(main, names, lines);
    }

    private static void others(String main, List<String> names, List<String> lines) {
        names.stream().filter(name -> !name.equals(main)).forEach(name -> lines.add(name + "|~" + main + "|"));
    }

    private static String values(ArgSpec argument) {
        String label = argument.paramLabel();
        if (argument.type() == Path.class || argument.auxiliaryTypes()[0] == Path.class) {
            return "@files";
        }
        if (label.startsWith("KEY")) {
            return settings(argument, label.contains("=") ? "=" : "");
        }
        return switch (label) {
            case "TOPIC", "TOPIC[:P,P]" -> "@topics";
            // By default, an Iceberg table has its topic's name.
            case "TABLE" -> "@topics";
            case "DELETED-TOPIC" -> "@trash";
            case "SUBJECT" -> "@subjects";
            case "URL|FILE", "JSON|FILE" -> "@files";
            case "GROUP" -> "@groups";
            case "CLIENT-ID" -> "@clients";
            case "LINK" -> "@links";
            case "ID" -> "@nodes";
            case "TRANSACTIONAL-ID" -> "@transactions";
            default ->
                Stream.of(label.split("\\|"))
                        .filter(word -> word.matches(LITERAL))
                        .collect(Collectors.joining(" "));
        };
    }

    /// The broker, topic or group settings that an option with a `KEY` label accepts. Such an option is recognized by
    /// the word "setting" in its description, which options for client properties do not have.
    private static String settings(ArgSpec argument, String end) {
        String description = String.join(" ", argument.description());
        if (!description.toLowerCase(java.util.Locale.ROOT).contains("setting")) {
            return "";
        }
        ConfigResource.Type type = switch (argument.command().name()) {
            case "start", "cluster" -> ConfigResource.Type.BROKER;
            case "config" -> ConfigResource.Type.GROUP;
            default -> ConfigResource.Type.TOPIC;
        };
        return new KafkaConfigCatalog()
                .keys(type).stream()
                        .filter(ConfigKey::honoured)
                        .map(key -> key.name() + end)
                        .collect(Collectors.joining(" "));
    }

    /// Uses the description's first sentence, without characters that would end a line or a quoted string in a
    /// shell.
    private static String line(String word, String what, String[] description) {
        String text = String.join(" ", description).replace("%%", "%").replace("%n", " ");
        String sentence = text.split("\\. (?=[A-Z])|\\.$| \\(default|: ", 2)[0];
        return word + "|" + what + "|" + sentence.replace("'", "’").replace("\\", "");
    }
}

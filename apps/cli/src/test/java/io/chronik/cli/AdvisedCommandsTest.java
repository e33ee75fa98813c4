package io.chronik.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.commands.client.CommandGroup;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Checks the commands and options that messages, the console and the manual tell people to run.
@Tag("slow")
class AdvisedCommandsTest {
    private static final CommandLine ROOT = Chronik.commandLine();
    private static final Pattern SOURCE = Pattern.compile(".*(\\.md|/src/main/.*\\.(java|js|html|json|ya?ml))");
    private static final Pattern OTHER_DIRECTORY = Pattern.compile("bench|target|node_modules|chronik-data|\\.\\w.*");
    /// The name of the program, unless it is a noun or the argument of another one.
    private static final Pattern ADVICE = Pattern.compile(
            "(?=chronik )(?<![\\w./:=-])(?<!-\\w |the |tag |install |upgrade |systemctl \\w{1,10} )chronik ([a-z][a-z-]*(?: [\\w:=/-]+)*)");

    @Test
    void everyAdvisedCommandExists() throws IOException {
        List<String> unknown = new ArrayList<>();
        List<Path> sources = sources();
        for (Path source : sources)
            unknownIn(Files.readString(source)).forEach(advice -> unknown.add(source + ": " + advice));

        assertThat(sources).contains(Path.of("../../README.md")).hasSizeGreaterThan(1_000);
        assertThat(unknown).isEmpty();
    }

    @Test
    void wrongCommandsAndOptionsAreFoundAlsoInSplitStrings() {
        assertThat(unknownIn("""
                "Run chronik user create, or chronik topic"
                    + " erase. See `chronik health --deep`, and chronik topic list for the names."
                """))
                .containsExactly("chronik user create", "chronik topic erase", "chronik health --deep");
    }

    private static List<String> unknownIn(String text) {
        return ADVICE.matcher(text.replaceAll("\"\\s*\\+ \"", ""))
                .results()
                .filter(advice -> !exists(advice.group(1)))
                .map(MatchResult::group)
                .toList();
    }

    /// Words after a whole command are its arguments, or the rest of the sentence.
    private static boolean exists(String advice) {
        CommandLine command = ROOT;
        for (String word : advice.split(" ", -1)) {
            if (word.equals("chronik")) command = ROOT;
            else if (command.getSubcommands().containsKey(word))
                command = command.getSubcommands().get(word);
            else if (word.startsWith("--")) {
                String option = word.split("[=:]", 2)[0];
                if (command.getCommandSpec().findOption(option) == null
                        && !command.getCommandSpec().negatedOptionsMap().containsKey(option)) return false;
            } else if (command.getParent() == null
                    || (command.getCommand() instanceof CommandGroup && word.matches("[a-z].*"))) return false;
        }
        return true;
    }

    private static List<Path> sources() throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(Path.of("../.."), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return OTHER_DIRECTORY
                                .matcher(directory.getFileName().toString())
                                .matches()
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (SOURCE.matcher(file.toString()).matches()) found.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }
}

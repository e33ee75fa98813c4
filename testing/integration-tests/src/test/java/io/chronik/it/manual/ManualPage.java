package io.chronik.it.manual;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Command;
import io.chronik.it.node.Program;
import io.chronik.it.node.Service;
import io.chronik.it.node.TempDirs;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Runs the commands of a page in `docs/` with bash and the distribution's `chronik`.
///
/// A command is a whole `sh` block, or one `$` line of a `console` block. A test names it by a part of its text,
/// which selects the first such command that has not run yet, or else the last one. A `$ ` before the text and a
/// newline after it anchor it. Each command runs in a shell of its own.
///
/// A test ends with [#assertEveryCommandCovered], so a command that is added to the page must be added to the test.
public final class ManualPage implements AutoCloseable {

    private final Path page;
    private final Path workDirectory;
    private final List<ShownCommand> commands;
    private final Set<ShownCommand> covered = new HashSet<>();
    private final Path programs = TempDirs.create("chronik-it-manual");
    private final Map<String, String> replacements = new TreeMap<>();
    private final Map<String, String> environment = new TreeMap<>();
    private final List<Service> services = new ArrayList<>();
    private Supplier<Duration> timeout = Deadline::get;

    ManualPage(Path page, Path workDirectory) throws IOException {
        this.page = page;
        this.workDirectory = Files.createDirectories(workDirectory).toAbsolutePath();
        commands = ShownCommand.parse(Files.readAllLines(page));
        String path = String.join(
                File.pathSeparator, programs.toString(), Program.launcher().getParent() + "", System.getenv("PATH"));
        environment.put("PATH", path);
        environment.put("CHRONIK_JAVA_HOME", Program.home().resolve("runtime").toString());
    }

    /// @param name relative to `docs/`, such as `operations/backup.md`
    /// @param workDirectory where the commands run
    public static ManualPage of(String name, Path workDirectory) {
        try {
            return new ManualPage(Path.of("../..", "docs", name), workDirectory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Replaces the page's example text, such as an address, in later commands and in their expected output. The
    /// longest match wins, and a replacement is not replaced again.
    public ManualPage replace(String shown, String actual) {
        replacements.put(shown, actual);
        return this;
    }

    public ManualPage environment(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /// Gives each command this long, instead of the tests' deadline.
    public ManualPage timeout(Duration limit) {
        timeout = () -> limit;
        return this;
    }

    /// Puts a bash script on the PATH, in place of a program that a test cannot use, such as `systemctl`.
    public ManualPage program(String name, String script) {
        try {
            Path file = Files.writeString(programs.resolve(name), "#!/usr/bin/env bash\n" + script + "\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Declares that the commands that contain `text` need not run.
    public ManualPage exempt(String text, String reason) {
        assertThat(reason).as("the reason why `%s` is not run", text).isNotBlank();
        covered.addAll(containing(text));
        return this;
    }

    /// Runs the command that contains `text`, which must succeed.
    public Command.Result run(String text) {
        return run(text, 0);
    }

    public Command.Result run(String text, int exitCode) {
        return run(select(text), exitCode);
    }

    /// Also expects each line of output that the page shows. Numbers, ids and spacing may differ, and `...` stands
    /// for any text.
    public Command.Result runAsShown(String text) {
        return runAsShown(text, 0);
    }

    public Command.Result runAsShown(String text, int exitCode) {
        return runAsShown(select(text), exitCode);
    }

    /// Runs the commands that are left, in order, and expects success and the output that the page shows.
    public void runRestAsShown() {
        for (ShownCommand command : commands) if (covered.add(command)) runAsShown(command, 0);
    }

    private Command.Result runAsShown(ShownCommand command, int exitCode) {
        Command.Result result = run(command, exitCode);
        String printed = new String((result.out() + "\n" + result.err()).getBytes(ISO_8859_1), UTF_8);
        assertThat(command.output())
                .as("%s printed:\n%s", where(command), printed)
                .allMatch(line -> ShownCommand.appears(replaced(line), printed), "is printed");
        return result;
    }

    /// The first code block that contains `text`, such as a file to save, with the replacements.
    public String block(String text) throws IOException {
        return Pattern.compile("(?s)```\\w*\n(.*?)```")
                .matcher(Files.readString(page))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(text))
                .map(block -> replaced(block.stripIndent()))
                .findFirst()
                .orElseThrow();
    }

    /// Starts a block whose last command keeps running, such as `chronik start`. The shell becomes that program, so
    /// that signals reach it.
    public Service start(String text) {
        List<String> command = new ArrayList<>(List.of("env"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(shell(replaced(select(text).script()).replaceFirst("(?s)^(.*[^\\\\]\n)?", "$1exec ")));
        Service service = new Service(programs.resolve("service-" + services.size() + ".log"), command);
        services.add(service);
        return service.start();
    }

    public void assertEveryCommandCovered() {
        assertThat(commands.stream().filter(each -> !covered.contains(each)).map(this::where))
                .as("commands that were neither run nor exempted")
                .isEmpty();
    }

    private Command.Result run(ShownCommand command, int exitCode) {
        Command.Result result = Command.run(timeout.get(), environment, "", shell(replaced(command.script())));
        assertThat(result.exitCode())
                .as("the exit code of %s, which printed:\n%s\n%s", where(command), result.out(), result.err())
                .isEqualTo(exitCode);
        return result;
    }

    private List<String> shell(String script) {
        return List.of("bash", "-e", "-o", "pipefail", "-c", "cd \"$0\"\n" + script, workDirectory.toString());
    }

    private ShownCommand select(String text) {
        List<ShownCommand> matches = containing(text);
        ShownCommand command = matches.stream()
                .filter(each -> !covered.contains(each))
                .findFirst()
                .orElse(matches.getLast());
        covered.add(command);
        return command;
    }

    private List<ShownCommand> containing(String text) {
        List<ShownCommand> matches = commands.stream()
                .filter(each -> ("$ " + each.script() + "\n").contains(text))
                .toList();
        assertThat(matches).as("commands of %s that contain `%s`", page, text).isNotEmpty();
        return matches;
    }

    private String replaced(String text) {
        if (replacements.isEmpty()) return text;
        String anyShown = replacements.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return Pattern.compile(anyShown)
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(requireNonNull(replacements.get(match.group()))));
    }

    private String where(ShownCommand command) {
        return page.getFileName() + ":" + command.line() + " `" + command.script() + "`";
    }

    /// Kills what [#start] has started.
    @Override
    public void close() {
        services.forEach(Service::kill);
        TempDirs.delete(programs);
    }
}

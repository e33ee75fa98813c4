package io.chronik.it;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Tests the launcher and the AOT caches (`docs/design/runtime.md`) on a copy of the packages' files in
/// another directory. `packaging/test/release` tests the tar.gz, which comes without caches.
@Tag("node")
@Order(5) // It waits: others work meanwhile.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class DistributionTest {
    /// The result of `packaging/build program`.
    static final Path PACKAGED = Path.of(
                    System.getProperty("it.home", "../../packaging/target/program/usr/lib/chronik"))
            .toAbsolutePath();

    private Path directory;

    /// Runs with the launcher's defaults, for all tests.
    private NodeProcess running;

    @BeforeAll
    void copyAndStart(@TempDir Path temporary) {
        directory = temporary;
        copyTo(home());
        running = node(home(), "running").start();
    }

    @AfterAll
    void stop() {
        running.close();
    }

    /// With hard links if possible, so a test must replace a file instead of changing it.
    private static void copyTo(Path home) {
        String script = "cp -al \"$0/.\" \"$1\" || cp -a \"$0/.\" \"$1\"";
        Command.run(Deadline.get(), List.of("bash", "-c", script, PACKAGED.toString(), home.toString()))
                .expectSuccess();
    }

    private Path home() {
        return directory.resolve("moved");
    }

    private Path lib() {
        return home().resolve("lib");
    }

    private static List<Path> list(Path parent, String ending) {
        try (var files = Files.list(parent)) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Where the JVM says that it has the product's own classes from.
    private record Loaded(long fromArchive, long fromJars) {
        /// All but the few that the rehearsal does without.
        void assertThatTheArchiveIsUsed() {
            assertThat(fromArchive).as(toString()).isGreaterThan(200);
            assertThat(fromJars).as(toString()).isLessThan(10);
        }

        void assertThatNoArchiveIsUsed() {
            assertThat(fromArchive).as(toString()).isZero();
            assertThat(fromJars).as(toString()).isGreaterThan(200);
        }
    }

    private NodeProcess node(Path home, String name) {
        return Nodes.quick(NodeProcess.in(directory.resolve(name)))
                .launcher(home.resolve("bin/chronik"))
                .environment("CHRONIK_JAVA_HOME", "")
                .environment("CHRONIK_CLASS_ARCHIVE", "on")
                .environment("PATH", withoutNice() + File.pathSeparator + System.getenv("PATH"));
    }

    /// A directory whose `nice` changes no priority. A training run would starve beside other tests.
    private Path withoutNice() {
        try {
            Path nice = Files.createDirectories(directory.resolve("bin")).resolve("nice");
            if (Files.notExists(nice)) {
                Files.writeString(nice, "#!/bin/sh\nshift 2\nexec \"$@\"\n");
                Files.setPosixFilePermissions(nice, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            return nice.resolveSibling("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Runs a command on the bundled runtime, whichever Java the developer has chosen.
    private static Command.Result run(Map<String, String> variables, List<String> command) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.putAll(Map.of("CHRONIK_JAVA_HOME", "", "CHRONIK_CLASS_ARCHIVE", "on"));
        return Command.run(Deadline.get(), environment, "", command).expectSuccess();
    }

    /// Starts and stops a node with more JVM flags.
    private Loaded start(Path home, String name, String flags) throws IOException {
        Path classes = directory.resolve(name + "-classes");
        try (NodeProcess node =
                node(home, name).environment("CHRONIK_OPTS", "-Xlog:class+load:file=" + classes + flags)) {
            node.start();
            node.terminate();
            assertThat(node.logLines()).noneMatch(line -> line.contains("[warning]") || line.contains("[error]"));
        }
        return loaded(classes);
    }

    private static Loaded loaded(Path classes) throws IOException {
        List<String> own = Files.readAllLines(classes).stream()
                .filter(line -> line.contains(" io.chronik."))
                .toList();
        return new Loaded(
                own.stream()
                        .filter(line -> line.endsWith("source: shared objects file"))
                        .count(),
                own.stream().filter(line -> line.contains("source: file:")).count());
    }

    @Test
    void theFirstStartUsesTheArchiveThatWasShipped() throws IOException {
        // Given
        List<Path> unpacked = list(lib(), "");

        // When
        Loaded loaded = start(home(), "first", "");

        // Then
        loaded.assertThatTheArchiveIsUsed();
        assertThat(list(lib(), "")).containsExactlyInAnyOrderElementsOf(unpacked);
        assertThat(directory.resolve("first-classes"))
                .content()
                .as("libraries of features that this node does not use")
                .doesNotContain(" org.jose4j.", " com.fasterxml.jackson.databind.");

        // When the JVM refuses the archive, it says nothing
        start(home(), "other", " -XX:-UseCompactObjectHeaders").assertThatNoArchiveIsUsed();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aSentinelUsesTheArchiveThatWasShippedForIt() throws IOException {
        try (NodeProcess first = node(home(), "founder").start();
                NodeProcess second = node(home(), "joiner")
                        .arguments("--node-id", "2", "--join", first.internalAddress())
                        .start()) {
            await().until(() -> second.tail().contains("is monitoring this node")
                    || second.tail().contains("lacks the permission to close"));
            assumeFalse(second.tail().contains("lacks the permission to close"), "sentinels are forbidden here");

            long sentinel = ProcessHandle.of(second.pid())
                    .orElseThrow()
                    .children()
                    .findFirst()
                    .orElseThrow()
                    .pid();

            assertThat(Files.readString(Path.of("/proc", Long.toString(sentinel), "maps")))
                    .contains(lib().toRealPath() + "/sentinel.aot");
        }
    }

    /// The JVM would load machine code on a CPU that lacks the instructions of the one that built the distribution.
    @Test
    void noArchiveHoldsMachineCode() {
        List<Path> archives = list(lib(), ".aot");
        assertThat(archives).hasSizeGreaterThan(1).allSatisfy(archive -> {
            String name = archive.getFileName().toString();
            String module = name.startsWith("sentinel") ? "chronik-server-" : "chronik-cli-";
            Path jar = list(lib(), ".jar").stream()
                    .filter(file -> file.getFileName().toString().startsWith(module))
                    .findFirst()
                    .orElseThrow();
            List<String> java = new ArrayList<>(List.of(
                    home().resolve("runtime/bin/java").toString(),
                    "-XX:AOTCache=" + archive,
                    "-XX:AOTMode=on",
                    "-XX:+UseCompactObjectHeaders",
                    "-XX:+UseSerialGC",
                    "--enable-native-access=ALL-UNNAMED",
                    "-Xlog:aot+codecache*=debug"));
            if (name.startsWith("commands")) java.add("--add-opens=java.management/java.lang.management=ALL-UNNAMED");
            java.addAll(List.of("-cp", jar.toString(), "--version"));

            assertThat(Command.run(Deadline.get(), java).expectSuccess().out()).doesNotContain("Read blob");
        });
    }

    @Test
    void flagsThatConflictWithTheLaunchersDefaultsReplaceThem() throws IOException {
        Path file = Files.writeString(directory.resolve("flags"), "# of the operator\n-XX:+UseG1GC\n");
        List<Map<String, String>> environments = List.of(
                Map.of("KAFKA_OPTS", "-XX:+UseG1GC"),
                Map.of("CHRONIK_OPTS", "-XX:+UseZGC"),
                Map.of("KAFKA_OPTS", "@" + file),
                Map.of("JDK_JAVA_OPTIONS", "-XX:+UseParallelGC"),
                Map.of("JAVA_TOOL_OPTIONS", "-Xshare:off"),
                Map.of("KAFKA_OPTS", "-Xshare:auto"),
                Map.of("JAVA_TOOL_OPTIONS", "-Xms600m"));
        List<String> help = List.of(home().resolve("bin/chronik").toString(), "--help");

        assertThat(environments)
                .allSatisfy(
                        environment -> assertThat(run(environment, help).out()).startsWith("Usage"));
    }

    @Test
    void aNodeRunsWithTheOperatorsCollectorAndNamesTheVariablesThatItDoesNotUse() {
        try (NodeProcess node = node(home(), "tuned")
                .environment("KAFKA_HEAP_OPTS", "-Xmx256m -XX:+UseG1GC -Xlog:gc")
                .environment("KAFKA_JVM_PERFORMANCE_OPTS", "-XX:MaxGCPauseMillis=20")
                .start()) {
            assertThat(node.logLines())
                    .anyMatch(line -> line.contains("Using G1"))
                    .anyMatch(line -> line.contains("KAFKA_JVM_PERFORMANCE_OPTS is not used"));
        }
    }

    @Test
    void aNodeStartsInALocaleWithOtherDigits() {
        try (NodeProcess node = node(home(), "arabic")
                .environment("CHRONIK_OPTS", "-Duser.language=ar -Duser.country=EG")
                .start()) {
            assertThat(node.dataDir().resolve("metadata/__cluster_metadata-0"))
                    .isDirectoryContaining("regex:.*/0+-0+\\.checkpoint");
        }
    }

    /// As under systemd or cron. The shell spells the name, because this JVM may have no locale either.
    @Test
    void textBeyondAsciiReachesACommandWithoutALocale() {
        String script = "echo v | \"$0\" produce t -q -k $'Z\\xc3\\xbcrich' -b $1 && \"$0\" consume t -e -o json -b $1";
        List<String> command =
                List.of("bash", "-c", script, home().resolve("bin/chronik").toString(), running.bootstrap());

        String out = run(Map.of("LC_ALL", "C"), command).out();

        assertThat(new String(out.getBytes(ISO_8859_1), UTF_8)).contains("Zürich");
    }

    /// The JVM says nothing when it is to inline a method that has another name now.
    @Test
    void whatANodeIsToldToInlineExists() throws ClassNotFoundException {
        String prefix = "-XX:CompileCommand=inline,";
        List<String[]> named = Stream.of(ProcessHandle.of(running.pid())
                        .orElseThrow()
                        .info()
                        .arguments()
                        .orElseThrow())
                .filter(flag -> flag.startsWith(prefix))
                .map(flag -> flag.substring(prefix.length()).split("::", -1))
                .toList();

        assertThat(named).isNotEmpty();
        for (String[] method : named) {
            assertThat(Class.forName(method[0]).getDeclaredMethods())
                    .extracting(Method::getName)
                    .contains(method[1]);
        }
    }

    /// Whoever looks for a service opens all.
    @Test
    @EnabledOnOs(OS.LINUX)
    void aCommandOpensFewJars() throws IOException {
        Map<String, String> telling = Map.of("CHRONIK_OPTS", "-Dsun.misc.URLClassPath.debug=true");
        List<String> health = List.of(home().resolve("bin/chronik").toString(), "health", "-b", running.bootstrap());

        String told = run(telling, health).err();

        assertThat(told.lines().filter(line -> line.startsWith("Opening "))).hasSizeBetween(1, 5);
    }

    /// A JVM loads the whole of an archive when it starts.
    @Test
    void otherCommandsDoWithoutANodesClasses() throws IOException {
        // Given
        Path classes = directory.resolve("classes");
        Map<String, String> logging = Map.of("CHRONIK_OPTS", "-Xlog:class+load:file=" + classes);
        List<String> version = List.of(home().resolve("bin/chronik").toString(), "version");

        // When
        String said = run(logging, version).out();

        // Then
        assertThat(run(Map.of(), version).out()).as("without a JVM").isEqualTo(said);
        loaded(classes).assertThatTheArchiveIsUsed();
        assertThat(classes).content().doesNotContain("io.chronik.server.Node ");
    }

    /// As after unpacking a tar.gz over another: the jars have the same names and times, and may have the same sizes.
    @Test
    void anotherBuildDoesNotUseTheArchivesThatItFinds() throws IOException {
        // Given
        Path home = directory.resolve("overwritten");
        copyTo(home);
        Files.delete(home.resolve("lib/build-id"));
        Files.writeString(home.resolve("lib/build-id"), "another\n");
        Path classes = directory.resolve("overwritten-classes");

        // When
        run(
                Map.of("CHRONIK_OPTS", "-Xlog:class+load:file=" + classes),
                List.of(home.resolve("bin/chronik").toString(), "version"));

        // Then
        assertThat(loaded(classes).fromArchive()).isZero();
        assertThat(loaded(classes).fromJars()).isPositive();
    }

    @Test
    void whoReplacesAJarGetsItsClassesAndAnArchiveOfThem() throws IOException {
        // Given
        Path home = directory.resolve("patched");
        copyTo(home);
        Path jar = list(lib(), ".jar").stream()
                .filter(file -> file.getFileName().toString().startsWith("netty-common-"))
                .findFirst()
                .orElseThrow();
        Path replaced = home.resolve("lib").resolve(jar.getFileName());
        Files.delete(replaced);
        Files.copy(jar, replaced);
        // These locks save the training runs that a single node does not need.
        Files.createDirectory(home.resolve("lib/commands.aot.lock"));
        Files.createDirectory(home.resolve("lib/sentinel.aot.lock"));

        // When
        Loaded first = start(home, "before", "");
        await().atMost(Deadline.after(Duration.ofMinutes(3)))
                .until(() -> Files.notExists(home.resolve("lib/classes.aot.lock")));
        Loaded second = start(home, "after", "");

        // Then
        first.assertThatNoArchiveIsUsed();
        second.assertThatTheArchiveIsUsed();
    }
}

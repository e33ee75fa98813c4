package io.chronik.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Starts the real JVM with the flags that the launcher chooses for a node (`docs/design/runtime.md`),
/// without starting the node.
class LauncherCollectorTest {
    /// Its last arguments are `-cp JAR CLASS start`.
    private static final String JAVA = """
        #!/usr/bin/env bash
        exec "$REAL_JAVA" "${@:1:$#-4}" -XX:+PrintFlagsFinal --version
        """;

    @TempDir
    private static Path home;

    @BeforeAll
    static void install() throws IOException {
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("lib"));
        Files.copy(Path.of("../..", "chronik"), home.resolve("bin/chronik"));
        Files.createFile(home.resolve("lib/chronik-cli-0.jar"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25\"\n");
        assertThat(Files.writeString(home.resolve("bin/java"), JAVA).toFile().setExecutable(true))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        CHRONIK_HEAP_OPTS, -Xmx256m,                             UseSerialGC
        CHRONIK_HEAP_OPTS, -Xms64m -Xmx524288k,                  UseSerialGC
        CHRONIK_HEAP_OPTS, -Xmx513M,                             UseG1GC
        KAFKA_HEAP_OPTS,   -Xms8m -Xmx1G,                        UseG1GC
        CHRONIK_HEAP_OPTS, -Xmx256m -Xmx2g,                      UseG1GC
        CHRONIK_HEAP_OPTS, -Xmx8g -XX:ActiveProcessorCount=1,    UseG1GC
        CHRONIK_HEAP_OPTS, -Xmx1g -Xmn16m,                       UseG1GC
        CHRONIK_OPTS,      -Xmx2g -XX:-UseG1GC,                  UseSerialGC
        CHRONIK_OPTS,      -Xmx2g -XX:+UseSerialGC,              UseSerialGC
        CHRONIK_OPTS,      -Xmx256m -XX:+UseParallelGC,          UseParallelGC
        JAVA_TOOL_OPTIONS, -XX:MaxHeapSize=268435456,            UseSerialGC
        """)
    @Tag("slow")
    void theHeapChoosesTheCollectorUnlessTheOperatorDoes(String variable, String flags, String collector)
            throws Exception {
        assertThat(flag(start(Map.of(variable, flags)), collector)).isEqualTo("true");
    }

    @Test
    void aDefaultHeapThatIsLargeGetsG1() throws Exception {
        String flags = start(Map.of());

        boolean large = Long.parseLong(flag(flags, "MaxHeapSize")) > 512 << 20;
        assertThat(flag(flags, large ? "UseG1GC" : "UseSerialGC")).isEqualTo("true");
    }

    /// The JVM lets its command line override this variable, so the launcher has to leave its own flags out.
    @Test
    void theOperatorsTuningReplacesTheLaunchers() throws Exception {
        String flags = start(Map.of("JAVA_TOOL_OPTIONS", "-Xmx1g -XX:MaxGCPauseMillis=77 -XX:MaxTenuringThreshold=7"));

        assertThat(flag(flags, "MaxGCPauseMillis")).isEqualTo("77");
        assertThat(flag(flags, "MaxTenuringThreshold")).isEqualTo("7");
    }

    private static String start(Map<String, String> variables) throws Exception {
        ProcessBuilder launcher =
                new ProcessBuilder("bash", home.resolve("bin/chronik").toString(), "start").redirectErrorStream(true);
        Map<String, String> environment = launcher.environment();
        environment.keySet().retainAll(Set.of("PATH"));
        environment.put("CHRONIK_JAVA_HOME", home.toString());
        environment.put("CHRONIK_CLASS_ARCHIVE", "off");
        environment.put("REAL_JAVA", System.getProperty("java.home") + "/bin/java");
        environment.putAll(variables);
        Process process = launcher.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output.lines()).noneMatch(line -> line.contains("[warning][gc") || line.contains("VM warning"));
        return output;
    }

    /// The JVM prints `TYPE NAME = VALUE ...` for each flag.
    private static String flag(String output, String name) {
        return output.lines()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(words -> words.length > 3 && words[1].equals(name))
                .findFirst()
                .orElseThrow()[3];
    }
}

package io.chronik.junit.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JavaFinderTest {
    private final Properties properties = new Properties();
    private final Map<String, String> environment = new HashMap<>();
    private final Path root;

    JavaFinderTest(@TempDir Path root) throws IOException {
        this.root = root.toRealPath();
        install("usr/lib/jvm/a-17", "17.0.2");
        properties.setProperty("java.home", this.root + "/usr/lib/jvm/a-17");
        properties.setProperty("user.home", this.root + "/me");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "usr/lib/jvm/b",
                "usr/lib/chronik/runtime",
                "Library/Java/JavaVirtualMachines/b.jdk/Contents/Home",
                "me/.sdkman/candidates/java/b",
                "me/.jdks/b",
                "me/.gradle/jdks/b/jdk"
            })
    void findsAnInstallation(String home) throws IOException {
        assertThat(install(home, "25.0.1")).isEqualTo(find());
    }

    @Test
    void variablesComeBeforeThePathAndThatBeforeToolchains() throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve("me/.m2")).resolve("toolchains.xml"),
                "<jdkHome>" + root + "/a</jdkHome>");
        assertThat(install("a", "25")).isEqualTo(find());
        environment.put("PATH", root + "/b/bin");
        assertThat(install("b", "26-ea")).isEqualTo(find());
        environment.put("JAVA_HOME_25_X64", root + "/c");
        assertThat(install("c", "25")).isEqualTo(find());
        properties.setProperty("chronik.java.home", root + "/d");
        assertThat(install("d", "25")).isEqualTo(find());
    }

    @Test
    void aWrongChoiceIsNotReplacedSilently() throws IOException {
        install("usr/lib/jvm/b", "25");
        environment.put("CHRONIK_JAVA_HOME", properties.getProperty("java.home"));
        assertThatThrownBy(this::find).hasMessageContainingAll("CHRONIK_JAVA_HOME=", "a-17 has no Java 25");
    }

    @Test
    void saysWhatToDoWithoutOne() {
        assertThatThrownBy(this::find).hasMessageContainingAll("Java 25", "apt-get install", "CHRONIK_JAVA_HOME");
    }

    private Path find() {
        return new JavaFinder(properties, environment, root).find();
    }

    private Path install(String home, String version) throws IOException {
        Path program = Files.createDirectories(root.resolve(home + "/bin")).resolve("java");
        Files.writeString(root.resolve(home + "/release"), "JAVA_VERSION=\"" + version + "\"\n");
        return Files.setPosixFilePermissions(Files.createFile(program), PosixFilePermissions.fromString("rwx------"));
    }
}

package io.chronik.junit.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds a Java that can run a node.
///
/// @param root the directory that holds `usr` and `opt`
record JavaFinder(Properties properties, Map<String, String> environment, Path root) {
    private static final int NEEDED = 25;
    private static final String PROPERTY = "chronik.java.home";
    private static final String VARIABLE = "CHRONIK_JAVA_HOME";
    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"?(\\d{1,4})");
    private static final Pattern MAVEN_TOOLCHAIN = Pattern.compile("<jdkHome>\\s*([^<]*?)\\s*</jdkHome>");
    private static final Pattern GRADLE_TOOLCHAINS =
            Pattern.compile("(?m)^org\\.gradle\\.java\\.installations\\.paths\\s*=(.*)");
    private static final List<String> OF_SYSTEM = List.of(
            "usr/lib/jvm",
            "usr/lib64/jvm",
            "usr/java",
            "opt/java",
            "opt",
            "usr/local",
            "Library/Java/JavaVirtualMachines",
            "opt/homebrew/opt",
            "usr/local/opt",
            "usr/lib/chronik");
    private static final List<String> OF_USER = List.of(
            ".sdkman/candidates/java",
            ".jdks",
            ".asdf/installs/java",
            ".local/share/mise/installs/java",
            "Library/Java/JavaVirtualMachines");
    private static final List<String> LAYOUTS =
            List.of("", "Contents/Home", "libexec/openjdk.jdk/Contents/Home", "runtime");

    /// Returns the `java` program.
    Path find() {
        if (!properties.getProperty(PROPERTY, "").isBlank()) return chosen(PROPERTY, properties.getProperty(PROPERTY));
        if (!variable(VARIABLE).isBlank()) return chosen(VARIABLE, variable(VARIABLE));
        return Stream.<Supplier<Stream<File>>>of(this::named, this::onPath, this::installed, this::toolchains)
                .flatMap(Supplier::get)
                .flatMap(home -> programIn(home).stream())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("""
                        chronik-junit runs its node in a child process, which needs Java 25 or newer, and found none.
                        Your tests can stay on their Java. Install a second one, which is then found automatically:
                          Debian, Ubuntu:  apt-get install openjdk-25-jre-headless
                          macOS:           brew install openjdk
                          SDKMAN:          sdk install java 25-tem
                          GitHub Actions:  list 25 before your own version in java-version of actions/setup-java
                        Or unpack one from https://adoptium.net, and name its directory in the environment variable
                        CHRONIK_JAVA_HOME or the system property chronik.java.home."""));
    }

    private static Path chosen(String setting, String home) {
        return programIn(new File(home))
                .orElseThrow(() -> new IllegalStateException(setting + "=" + home
                        + " has no Java 25 or newer, which the node of chronik-junit needs; set it to the directory of one"
                        + " (from https://adoptium.net, for example), or unset it to search the usual places"));
    }

    /// GitHub's setup-java sets variables such as `JAVA_HOME_25_X64`.
    private Stream<File> named() {
        Stream<String> variables = environment.keySet().stream()
                .filter(name -> name.startsWith("JAVA_HOME"))
                .sorted()
                .map(this::variable);
        return Stream.concat(Stream.of(properties.getProperty("java.home", "")), variables)
                .map(File::new);
    }

    private Stream<File> onPath() {
        List<File> homes = new ArrayList<>();
        for (String directory : variable("PATH").split(File.pathSeparator, -1)) {
            for (String program : List.of("java", "chronik")) {
                try {
                    homes.add(Path.of(directory, program)
                            .toRealPath()
                            .resolve("../..")
                            .normalize()
                            .toFile());
                } catch (IOException | InvalidPathException absent) {
                    // Most directories have neither program.
                }
            }
        }
        return homes.stream();
    }

    private Stream<File> installed() {
        return Stream.concat(
                        OF_SYSTEM.stream().map(name -> root.resolve(name).toFile()),
                        OF_USER.stream().map(this::ofUser))
                .flatMap(JavaFinder::children);
    }

    private Stream<File> toolchains() {
        File gradle = new File(
                environment.getOrDefault("GRADLE_USER_HOME", ofUser(".gradle").getPath()));
        Stream<File> downloaded =
                children(new File(gradle, "jdks")).flatMap(jdk -> Stream.concat(Stream.of(jdk), children(jdk)));
        Stream<String> listed = Stream.concat(
                matches(MAVEN_TOOLCHAIN, ofUser(".m2/toolchains.xml")),
                matches(GRADLE_TOOLCHAINS, new File(gradle, "gradle.properties"))
                        .flatMap(paths -> Stream.of(paths.split(","))));
        return Stream.concat(downloaded, listed.map(String::strip).map(File::new));
    }

    private static Optional<Path> programIn(File installation) {
        return LAYOUTS.stream()
                .map(layout -> new File(installation, layout))
                .filter(home -> matches(VERSION, new File(home, "release"))
                        .anyMatch(major -> Integer.parseInt(major) >= NEEDED))
                .flatMap(home -> Stream.of(new File(home, "bin/java"), new File(home, "bin/java.exe")))
                .filter(File::canExecute)
                .map(File::toPath)
                .findFirst();
    }

    private static Stream<String> matches(Pattern pattern, File file) {
        try {
            return pattern.matcher(Files.readString(file.toPath())).results().map(match -> match.group(1));
        } catch (IOException | InvalidPathException unreadable) {
            return Stream.empty();
        }
    }

    private static Stream<File> children(File directory) {
        File[] children = directory.listFiles();
        return children == null ? Stream.empty() : Stream.of(children).sorted();
    }

    private File ofUser(String path) {
        return new File(properties.getProperty("user.home", ""), path);
    }

    private String variable(String name) {
        return environment.getOrDefault(name, "");
    }
}

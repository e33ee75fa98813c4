package io.chronik.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The third-party jars of the distribution that Maven has built (`docs/design/runtime.md`).
@Tag("node")
class ShippedLibrariesTest {
    private final Path home = distribution();
    private final List<Path> jars = list(home.resolve("lib")).stream()
            .filter(file -> name(file).endsWith(".jar") && !name(file).startsWith("chronik-"))
            .toList();

    /// This test's class path has the jars as Maven has downloaded them.
    @Test
    void onlyPicocliDiffersFromThePublishedJar() throws IOException {
        List<Path> published = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(file -> !file.toAbsolutePath().normalize().startsWith(home))
                .toList();

        assertThat(jars).isNotEmpty();
        for (Path jar : jars) {
            Path original = published.stream()
                    .filter(file -> file.endsWith(name(jar)))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(name(jar) + " is not on the class path"));
            assertThat(Files.mismatch(jar, original) >= 0)
                    .as(name(jar) + " is modified")
                    .isEqualTo(artifactId(jar).equals("picocli"));
        }
    }

    @Test
    void theLicenseTableListsExactlyTheShippedJars() throws IOException {
        assertThat(jarsListedUnder("Libraries"))
                .as("the jars in licenses/README.md; add a new library there, and its NOTICE to NOTICE.txt")
                .hasSameElementsAs(
                        jars.stream().map(ShippedLibrariesTest::artifactId).toList());
    }

    @Test
    void nativeCodeInsideAJarIsListedToo() throws IOException {
        List<String> withNativeCode = jars.stream()
                .filter(ShippedLibrariesTest::hasNativeCode)
                .map(ShippedLibrariesTest::artifactId)
                .toList();

        assertThat(withNativeCode).isNotEmpty().isSubsetOf(jarsListedUnder("Code inside those jars"));
    }

    @Test
    void platformSpecificJarsAreForLinuxOnly() {
        assertThat(jars.stream().map(ShippedLibrariesTest::name))
                .anyMatch(name -> name.endsWith("-linux-x86_64.jar"))
                .anyMatch(name -> name.endsWith("-linux-aarch_64.jar"))
                .anyMatch(name -> name.matches("duckdb_jdbc-.*-linux_amd64.jar"))
                .anyMatch(name -> name.matches("duckdb_jdbc-.*-linux_arm64.jar"))
                .noneMatch(name -> name.matches(".*-(osx|darwin|win).*"));
    }

    /// The JVM searches the jars in order.
    @Test
    void librariesThatANodeNeverLoadsAreLastOnTheClassPath() throws IOException {
        Path cli = list(home.resolve("lib")).stream()
                .filter(file -> name(file).matches("chronik-cli-.*\\.jar"))
                .findFirst()
                .orElseThrow();
        Pattern unused = Pattern.compile(
                "(duckdb|lucene|jline|jspecify|iceberg|aircompressor|httpc|caffeine|Roaring|parquet|snakeyaml).*");
        try (JarFile file = new JarFile(cli.toFile(), false)) {
            String classPath = file.getManifest().getMainAttributes().getValue("Class-Path");
            // Each of these modules comes before its libraries.
            assertThat(Stream.of(classPath.split(" ", -1))
                            .filter(jar -> !jar.matches("chronik-(search|sql|iceberg|postgres)-.*"))
                            .dropWhile(unused.asMatchPredicate().negate()))
                    .isNotEmpty()
                    .allMatch(unused.asMatchPredicate());
        }
    }

    /// The names in backticks in one section of the shipped license table.
    private List<String> jarsListedUnder(String heading) throws IOException {
        String page = Files.readString(home.resolve("licenses/README.md"));
        String section = page.split("## " + heading + "\n", 2)[1].split("\n## ", 2)[0];
        return Pattern.compile("`([^`]+)`")
                .matcher(section)
                .results()
                .map(name -> name.group(1))
                .toList();
    }

    private static boolean hasNativeCode(Path jar) {
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            return file.stream().anyMatch(entry -> entry.getName().matches(".*\\.so(_\\w+)?"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String artifactId(Path jar) {
        return name(jar).replaceFirst("-\\d.*", "");
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    /// `apps/cli/target/chronik-VERSION/chronik-VERSION`
    private static Path distribution() {
        return list(Path.of("../..", "apps", "cli", "target").toAbsolutePath().normalize()).stream()
                .map(directory -> directory.resolve(name(directory)))
                .filter(Files::isDirectory)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no distribution; run mvn package first"));
    }

    private static List<Path> list(Path directory) {
        try (var files = Files.list(directory)) {
            return files.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

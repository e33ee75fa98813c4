package io.chronik.host.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodecLibrariesTest {
    @TempDir
    private Path directory;

    /// A folder below a file can't be made, whoever asks; a read-only one is no obstacle to root.
    private Path unusable() throws IOException {
        return Files.createFile(directory.resolve("file")).resolve("folder");
    }

    @Test
    void theFirstPlaceThatLetsProgramsRunIsTaken() throws IOException {
        Path good = directory.resolve("data");

        Optional<Path> folder = CodecLibraries.firstThatRuns(List.of(unusable(), good));

        assertThat(folder).hasValueSatisfying(found -> assertThat(found).hasParent(good));
    }

    @Test
    void aPlaceThatIsMountedNoexecIsNotTaken() throws IOException {
        // Given
        Optional<Path> noexec = mounts().filter(mount -> mount[3].contains("noexec") && mount[2].equals("tmpfs"))
                .map(mount -> Path.of(mount[1]))
                .filter(Files::isWritable)
                .findFirst();
        assumeTrue(noexec.isPresent(), "needs a writable tmpfs that is mounted noexec");

        // Then
        assertThat(CodecLibraries.firstThatRuns(List.of(noexec.orElseThrow()))).isEmpty();
    }

    private static Stream<String[]> mounts() throws IOException {
        Path mounts = Path.of("/proc/mounts");
        return Files.isReadable(mounts)
                ? Files.readAllLines(mounts).stream().map(line -> line.split(" "))
                : Stream.empty();
    }

    /// In a process of its own: libraries load once.
    private String run(Path temporary, Path data) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Loading.class.getName(),
                        temporary.toString(),
                        data.toString())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    static final class Loading {
        public static void main(String[] places) {
            try {
                CodecLibraries.load(Stream.of(places).map(Path::of).toList());
                System.out.println("loaded");
            } catch (StartFailure failure) {
                System.out.println(failure.getMessage());
            }
        }
    }

    @Test
    void allCodecsWorkFromTheDataDirectoryWhereTheTemporaryOneDoesNotAndLeaveNothing() throws Exception {
        Path data = directory.resolve("data");

        assertThat(run(unusable(), data)).endsWith("loaded");
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void aNodeThatCannotLoadThemSaysWhereItTriedAndWhatToDo() throws Exception {
        Path unusable = unusable();

        assertThat(run(unusable, unusable)).contains(unusable.toString(), "noexec", "java.io.tmpdir");
    }
}

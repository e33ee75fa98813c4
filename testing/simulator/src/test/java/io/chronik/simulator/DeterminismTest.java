package io.chronik.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A seed reproduces a bug only if it runs the same way everywhere.
@Tag("simulation")
class DeterminismTest {
    private static final int SEEDS = 40;

    /// Prints a digest per seed.
    static final class InItsOwnJvm {
        private InItsOwnJvm() {}

        public static void main(String[] args) {
            digests().forEach(System.out::println);
        }
    }

    private static List<String> digests() {
        return LongStream.range(0, SEEDS)
                .mapToObj(seed ->
                        ShrunkCaps.call(seed, _ -> Simulation.run("free", seed)).digest())
                .toList();
    }

    @Test
    void aSeedIsTheSameInAnotherJvm() throws IOException, InterruptedException {
        // When
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-Dchronik.log.level=OFF",
                        InItsOwnJvm.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        List<String> theirs =
                new String(other.getInputStream().readAllBytes(), UTF_8).lines().toList();

        // Then
        assertThat(other.waitFor()).isZero();
        assertThat(theirs).hasSize(SEEDS).doesNotHaveDuplicates().isEqualTo(digests());
    }
}

package io.chronik.it.released;

import com.github.luben.zstd.ZstdInputStream;
import io.chronik.it.node.Command;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The files that releases have written, in a directory for each release.
final class Samples {
    static final Path DIRECTORY = Path.of("src/test/resources/released");

    private Samples() {}

    /// The files whose names end with `suffix`, as `RELEASE/NAME`.
    static List<String> endingWith(String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(DIRECTORY)) {
            return files.map(file -> DIRECTORY.relativize(file).toString())
                    .filter(name -> name.endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    /// The class path has zstd, while the machine may have no command for it.
    static InputStream decompress(String name) throws IOException {
        return new ZstdInputStream(Files.newInputStream(DIRECTORY.resolve(name)));
    }

    static void unpack(String sample, Path target) throws IOException {
        Path tar = target.resolve("sample.tar");
        try (InputStream in = decompress(sample + ".tar.zst")) {
            Files.copy(in, tar);
        }
        Command.run(Duration.ofMinutes(1), List.of("tar", "-xf", tar.toString(), "-C", target.toString()))
                .expectSuccess();
    }
}

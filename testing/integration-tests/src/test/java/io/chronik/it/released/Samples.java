package io.chronik.it.released;

import com.github.luben.zstd.ZstdInputStream;
import io.chronik.harness.Deadline;
import io.chronik.it.node.Command;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The files that releases have written, in a directory for each release.
final class Samples {
    static final Path DIRECTORY = Path.of("src/test/resources/released");

    /// Nothing may expire, however old a sample is. ACLs can only be listed with an authorizer.
    static final Map<String, String> SETTINGS = Map.of(
            "log.retention.ms", "-1",
            "offsets.retention.minutes", "2147483647",
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:ANONYMOUS");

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
        Command.run(Deadline.get(), List.of("tar", "-xf", tar.toString(), "-C", target.toString()))
                .expectSuccess();
    }
}

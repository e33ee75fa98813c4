package io.chronik.host.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The folder `damaged` of a data directory. It keeps the last damaged version of each file that the node has
/// replaced, for inspection. Only its owner can read it, because the files may hold keys and credentials.
public record DamagedFiles(Path dataDir) {
    private static final Logger LOG = LoggerFactory.getLogger(DamagedFiles.class);

    /// Copies `path`, a file or a folder of files, if it exists. A failure does not prevent the repair.
    public void keep(Path path) {
        LOG.atWarn().addKeyValue("path", path).log("damaged, outdated or missing on disk; replacing it");
        if (!Files.exists(path)) return;
        try {
            Path folder = dataDir.resolve("damaged");
            createPrivateFolder(folder);
            Path kept = folder.resolve(path.getFileName());
            Utils.delete(kept.toFile());
            try (Stream<Path> files = Files.walk(path)) {
                for (Path file : files.toList()) Files.copy(file, kept.resolve(path.relativize(file)));
            }
        } catch (IOException | UncheckedIOException | UnsupportedOperationException e) {
            LOG.atWarn()
                    .addKeyValue("path", path)
                    .addKeyValue("reason", e.toString())
                    .log("could not keep a copy of a damaged file");
        }
    }

    public static void createPrivateFolder(Path folder) throws IOException {
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /// The text of a small file that may hold anything. Empty if it is missing or cannot be read.
    public static String textOf(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return "";
        }
    }
}

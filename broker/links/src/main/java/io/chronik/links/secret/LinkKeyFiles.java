package io.chronik.links.secret;

import io.chronik.host.files.DamagedFiles;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.FileDisk;
import io.chronik.metadata.link.LinksImage;
import io.chronik.server.feature.ClusterContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The generated keys on this node, one file each. The methods block. Thread-safe.
public record LinkKeyFiles(Path directory) {
    public static final String DIRECTORY = "link-keys";

    private static final Logger LOG = LoggerFactory.getLogger(LinkKeyFiles.class);
    private static final String VERSION = "1";
    private static final Object WRITING = new Object();

    /// A key is stored before the link that uses it is committed.
    private static final long UNUSED_MS = 600_000;

    public static LinkKeyFiles of(ClusterContext cluster) {
        return new LinkKeyFiles(cluster.node().config().storage().directory().resolve(DIRECTORY));
    }

    /// Empty if the file is missing or damaged.
    Optional<byte[]> read(Uuid id) {
        try {
            return file(id).read()
                    .filter(lines -> lines.size() == 3 && lines.get(1).equals(id.toString()))
                    .map(lines -> Base64.getDecoder().decode(lines.getLast()));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /// Returns whether the key is durable.
    boolean write(Uuid id, byte[] key) {
        synchronized (WRITING) {
            try {
                DamagedFiles.createPrivateFolder(directory);
                CheckpointFile file = file(id);
                file.write(
                        List.of(VERSION, id.toString(), Base64.getEncoder().encodeToString(key)),
                        CheckpointFile.Sync.BEFORE_RENAME);
                file.disk().syncDirectory(directory);
                file.disk().syncDirectory(directory.resolve(".."));
                return true;
            } catch (IOException e) {
                LOG.atWarn().setCause(e).log("could not store the key of a link");
                return false;
            }
        }
    }

    /// Deletes the keys that are no longer used, which makes the credentials in the old metadata log unreadable.
    public void deleteUnused(LinksImage before, LinksImage after, long nowMs) {
        if (!Files.isDirectory(directory)) return;
        Set<Path> used = filesOf(after);
        Set<Path> earlier = filesOf(before);
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(each -> !used.contains(each)).toList()) {
                if (earlier.contains(file)
                        || nowMs - Files.getLastModifiedTime(file).toMillis() > UNUSED_MS) Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.atWarn().setCause(e).log("could not delete the unused keys of links");
        }
    }

    private Set<Path> filesOf(LinksImage image) {
        return image.links().values().stream()
                .flatMap(link -> SealedProperties.of(link).stream())
                .map(secret -> file(secret.keyId()).path())
                .collect(Collectors.toSet());
    }

    private CheckpointFile file(Uuid id) {
        return new CheckpointFile(new FileDisk(), directory.resolve(id + ".key"));
    }
}

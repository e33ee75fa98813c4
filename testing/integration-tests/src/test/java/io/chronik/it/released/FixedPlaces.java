package io.chronik.it.released;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Ports;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.awaitility.Awaitility;

/// What some samples name, and so only one test on this machine can use at a time: the ports at which their nodes know
/// each other, and the directory of the files of their Iceberg tables. The lock is a port, which a killed JVM releases.
final class FixedPlaces implements AutoCloseable {
    static final String VOTERS = "1@127.0.0.1:21511,2@127.0.0.1:21521,3@127.0.0.1:21531";
    private static final Path DIRECTORY = Path.of("/tmp/chronik-released-features");

    private final ServerSocket lock = Awaitility.await("the end of another test of released samples")
            .atMost(Deadline.after(Duration.ofMinutes(10)))
            .pollDelay(Duration.ZERO)
            .ignoreException(BindException.class)
            .until(() -> new ServerSocket(Ports.RESERVED, 1, InetAddress.getLoopbackAddress()), Objects::nonNull);

    /// The client port of a node, which its internal one follows.
    static int port(int nodeId) {
        return Ports.RESERVED + 10 * nodeId;
    }

    Path emptyDirectory() throws IOException {
        TempDirs.delete(DIRECTORY);
        return Files.createDirectory(DIRECTORY);
    }

    @Override
    public void close() {
        try (lock) {
            TempDirs.delete(DIRECTORY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

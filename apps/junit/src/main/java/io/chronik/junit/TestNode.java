package io.chronik.junit;

import io.chronik.junit.bridge.Hosted;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;

/// One node and its temporary directory, from the first test that needs it until the JVM exits.
final class TestNode implements AutoCloseable {
    private final Map<String, String> settings;
    private final Hosted hosted = NodeLoader.node();
    private final Path directory;
    private final int port;

    TestNode(Map<String, String> settings) {
        this.settings = settings;
        try {
            directory = Files.createTempDirectory("chronik-test");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            port = hosted.start(directory, settings);
        } catch (RuntimeException refused) {
            close();
            throw refused;
        }
    }

    Hosted hosted() {
        return hosted;
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    /// Does nothing if the node is running.
    void start() {
        hosted.start(directory, settings);
    }

    @Override
    public void close() {
        hosted.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.chronik.bench.broker;

import io.chronik.bench.machine.Volume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The directory of each node, on the local disk or on a [Volume] of its own. Brokers that never run at the same time
/// can share them.
public final class NodeDisks implements AutoCloseable {
    private final Path work;
    private final List<Path> directories = new ArrayList<>();
    private final List<Volume> volumes = new ArrayList<>();

    public NodeDisks(Path work) {
        this.work = work;
    }

    public void addLocal() {
        directories.add(work);
    }

    public void addVolume(Volume.Profile profile, int sizeGib) {
        volumes.add(Volume.mount(work, profile, sizeGib));
        directories.add(volumes.getLast().directory());
    }

    public List<Path> directories() {
        return List.copyOf(directories);
    }

    /// Starts a node in each directory. Returns before they serve.
    public Brokers start(Recipe recipe) {
        return directories.size() == 1
                ? BrokerProcess.start(recipe, directories.getFirst())
                : BrokerCluster.start(recipe, directories);
    }

    /// The brokers must be closed. Their logs are kept.
    @Override
    public void close() {
        directories.clear();
        while (!volumes.isEmpty()) {
            try (Volume volume = volumes.removeLast()) {
                keepLogs(volume.directory().resolve("logs"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void keepLogs(Path logs) throws IOException {
        if (!Files.exists(logs)) return;
        Path kept = Files.createDirectories(work.resolve("logs"));
        try (Stream<Path> files = Files.list(logs)) {
            for (Path file : files.toList()) Files.copy(file, kept.resolve(file.getFileName()));
        }
    }
}

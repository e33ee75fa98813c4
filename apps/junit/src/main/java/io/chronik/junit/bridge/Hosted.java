package io.chronik.junit.bridge;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The extension's view of a node in the other class loader. Failures are thrown as `IllegalStateException`.
public interface Hosted {
    record DeclaredTopic(String name, int partitions, Map<String, String> configs) {}

    /// Starts the node and returns its client port, which stays the same across restarts.
    int start(Path directory, Map<String, String> settings);

    void stop();

    /// Stops the node for good, and releases its port.
    void close();

    /// Removes what earlier tests left behind, and provides these topics, empty.
    void clean(List<DeclaredTopic> topics);

    void slow(Duration delay);

    void refuse(int requests, String error);

    void loseLeadership(String topic, int partition);

    void heal();
}

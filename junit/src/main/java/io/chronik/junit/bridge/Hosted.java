package io.chronik.junit.bridge;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A node on the other side. What fails is an `IllegalStateException`.
public interface Hosted {
    record DeclaredTopic(String name, int partitions, Map<String, String> configs) {}

    /// Gives the port of clients, which is the same for every later start.
    int start(Path directory, Map<String, String> settings);

    void stop();

    /// Leaves nothing but these topics, empty.
    void clean(List<DeclaredTopic> topics);

    void slow(Duration delay);

    void refuse(int requests, String error);

    void loseLeadership(String topic, int partition);

    void heal();
}

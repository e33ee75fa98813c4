package io.chronik.junit.bridge;

import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The extension's view of a cluster in the child process. Failures are thrown as `IllegalStateException`. Calls are
/// matched by name, so no method is overloaded.
public interface Hosted {
    record DeclaredTopic(String name, int partitions, Map<String, String> configs) implements Serializable {}

    /// `http` and `postgres` are values of their listener settings.
    record Addresses(String bootstrapServers, String http, String postgres) implements Serializable {}

    /// Chooses the addresses, which stay the same across restarts. `ports` has one for each node; 0 is any.
    Addresses open(List<Integer> ports, Map<String, String> settings);

    /// Adds settings, and restarts with them. Returns a notice for each setting that has no effect.
    List<String> configure(Map<String, String> settings);

    void start();

    void stop();

    /// Stops for good, and releases ports and files.
    void close();

    /// Provides these topics from now on.
    void declare(List<DeclaredTopic> topics);

    /// Forgets the topics that earlier test classes have declared or set up, and declares these.
    void reset(List<DeclaredTopic> topics);

    /// A test class or an application is about to be set up.
    void onSetUp();

    void onTestStart();

    void onTestEnd();

    void onApplicationStart();

    void onApplicationEnd();

    void slow(Duration delay);

    void refuse(int requests, String error);

    void loseLeadership(String topic, int partition);

    /// Ends all faults, and starts the cluster if it is stopped.
    void heal();
}

package io.chronik.junit;

import io.chronik.junit.bridge.Hosted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A JUnit extension that runs a real node for a test class. Each test starts with the declared topics, empty, and
/// with no injected faults.
///
/// ```java
/// @RegisterExtension
/// static final ChronikExtension kafka = new ChronikExtension().topic("orders", 3);
/// ```
///
/// Test classes can run in parallel, each with its own node. The tests of one class cannot.
public final class ChronikExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private static final String SPRING = "spring.kafka.bootstrap-servers";

    private final List<Hosted.DeclaredTopic> topics = new ArrayList<>();
    private final Map<String, String> settings = new HashMap<>();
    private @Nullable TestNode node;

    /// The number of active scopes: the test class, nested classes and the running test.
    private int users;

    private boolean isUsed;

    public ChronikExtension topic(String name, int partitions) {
        return topic(name, partitions, Map.of());
    }

    /// Declares a topic. `configs` use Kafka's names, such as `cleanup.policy`.
    public synchronized ChronikExtension topic(String name, int partitions, Map<String, String> configs) {
        requireNotStarted();
        topics.add(new Hosted.DeclaredTopic(name, partitions, Map.copyOf(configs)));
        return this;
    }

    /// Sets a broker setting, such as `auto.create.topics.enable`.
    public synchronized ChronikExtension set(String name, String value) {
        requireNotStarted();
        settings.put(name, value);
        return this;
    }

    /// The value for `bootstrap.servers`. It is also set as the system property `spring.kafka.bootstrap-servers`.
    public String bootstrapServers() {
        return node().address();
    }

    /// Delays every Produce and Fetch response by `delay`. Records are still written immediately.
    public void slow(Duration delay) {
        node().hosted().slow(delay);
    }

    /// Rejects the next `requests` Produce requests with NOT_ENOUGH_REPLICAS, which producers retry.
    public void refuse(int requests) {
        refuse(requests, "NOT_ENOUGH_REPLICAS");
    }

    /// Rejects the next `requests` Produce requests with a Kafka error, such as `TOPIC_AUTHORIZATION_FAILED`.
    public void refuse(int requests, String error) {
        node().hosted().refuse(requests, error);
    }

    /// Reports to clients that the partition has no leader, as during a leader election.
    public void loseLeadership(String topic, int partition) {
        node().hosted().loseLeadership(topic, partition);
    }

    /// Stops the node and keeps its data.
    public void stop() {
        node().hosted().stop();
    }

    /// Closes all connections, and restarts the node at the same address with its data.
    public void restart() {
        stop();
        node().start();
    }

    /// Removes all injected faults, and starts the node if it is stopped.
    public void heal() {
        node().hosted().heal();
        node().start();
    }

    @Override
    public synchronized void beforeAll(ExtensionContext context) {
        users++;
        var _ = node();
    }

    @Override
    public synchronized void beforeEach(ExtensionContext context) {
        beforeAll(context);
        if (isUsed) node().hosted().clean(topics);
        isUsed = true;
    }

    @Override
    public synchronized void afterEach(ExtensionContext context) {
        try {
            if (node != null) heal();
        } finally {
            afterAll(context);
        }
    }

    @Override
    public synchronized void afterAll(ExtensionContext context) {
        if (--users > 0 || node == null) return;
        heal();
        System.getProperties().remove(SPRING, node.address());
        IdleNodes.giveBack(Map.copyOf(settings), node);
        node = null;
        isUsed = false;
    }

    private synchronized TestNode node() {
        if (node != null) return node;
        TestNode taken = IdleNodes.take(Map.copyOf(settings));
        node = taken;
        taken.hosted().clean(topics);
        System.setProperty(SPRING, taken.address());
        return taken;
    }

    private void requireNotStarted() {
        if (node != null) throw new IllegalStateException("declare topics and settings before the node starts");
    }
}

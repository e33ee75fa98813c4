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

/// A real node for the tests of a class. Each test finds the declared topics, empty, and no faults.
///
/// ```java
/// @RegisterExtension
/// static final ChronikExtension kafka = new ChronikExtension().topic("orders", 3);
/// ```
///
/// Classes may run at the same time, each with a node of its own; the tests of one class may not.
public final class ChronikExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private static final String SPRING = "spring.kafka.bootstrap-servers";

    private final List<Hosted.DeclaredTopic> topics = new ArrayList<>();
    private final Map<String, String> settings = new HashMap<>();
    private @Nullable TestNode node;

    /// The class, nested ones and the test that are running.
    private int users;

    private boolean isUsed;

    public ChronikExtension topic(String name, int partitions) {
        return topic(name, partitions, Map.of());
    }

    /// `configs` have Kafka's names, such as `cleanup.policy`.
    public synchronized ChronikExtension topic(String name, int partitions, Map<String, String> configs) {
        requireNotStarted();
        topics.add(new Hosted.DeclaredTopic(name, partitions, Map.copyOf(configs)));
        return this;
    }

    /// A setting of the node, such as `auto.create.topics.enable`.
    public synchronized ChronikExtension set(String name, String value) {
        requireNotStarted();
        settings.put(name, value);
        return this;
    }

    /// For `bootstrap.servers`. It is the system property `spring.kafka.bootstrap-servers`, too.
    public String bootstrapServers() {
        return node().address();
    }

    /// Every answer to a producer or to a fetch comes so much later. The records are written at once.
    public void slow(Duration delay) {
        node().hosted().slow(delay);
    }

    /// The next produce `requests` are refused with NOT_ENOUGH_REPLICAS, after which a producer tries again.
    public void refuse(int requests) {
        refuse(requests, "NOT_ENOUGH_REPLICAS");
    }

    /// The same with another `error` of Kafka's protocol, such as `TOPIC_AUTHORIZATION_FAILED`.
    public void refuse(int requests, String error) {
        node().hosted().refuse(requests, error);
    }

    /// Clients are told that the partition has no leader, as during an election.
    public void loseLeadership(String topic, int partition) {
        node().hosted().loseLeadership(topic, partition);
    }

    /// The node is away; its data stays.
    public void stop() {
        node().hosted().stop();
    }

    /// All connections end, and the node comes back at its address with its data.
    public void restart() {
        stop();
        node().start();
    }

    /// Ends all faults, a stop too.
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

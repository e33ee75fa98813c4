package io.chronik.junit;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.springframework.kafka.test.EmbeddedKafkaBroker;

/// A cluster as the `EmbeddedKafkaBroker` that `KafkaTestUtils` takes. It uses the application's kafka-clients.
final class SpringBroker implements EmbeddedKafkaBroker {
    private static final Duration ASSIGNMENT_TIMEOUT = Duration.ofMinutes(1);

    private final EmbeddedCluster cluster;
    private final int partitions;
    private volatile int adminTimeoutSeconds;

    private SpringBroker(EmbeddedCluster cluster, EmbeddedChronik annotation) {
        this.cluster = cluster;
        partitions = annotation.partitions();
        adminTimeoutSeconds = annotation.adminTimeout();
    }

    /// Returns `Object`, so that callers can be loaded without spring-kafka-test.
    static Object of(EmbeddedCluster cluster, EmbeddedChronik annotation) {
        return new SpringBroker(cluster, annotation);
    }

    @Override
    public String getBrokersAsString() {
        cluster.hosted();
        return cluster.addresses().bootstrapServers();
    }

    @Override
    public Set<String> getTopics() {
        Set<String> topics = new HashSet<>(cluster.addedTopics());
        cluster.spec().topics().forEach(topic -> topics.add(topic.name()));
        return topics;
    }

    @Override
    public int getPartitionsPerTopic() {
        return partitions;
    }

    @Override
    public void addTopics(String... names) {
        addTopics(withDefaults(names));
    }

    @Override
    public void addTopics(NewTopic... topics) {
        addTopicsWithResults(topics).forEach((name, failure) -> {
            if (failure != null) throw new KafkaException("cannot create the topic " + name, failure);
        });
    }

    @Override
    public Map<String, Exception> addTopicsWithResults(String... names) {
        return addTopicsWithResults(withDefaults(names));
    }

    /// A topic that was created has the value null.
    @Override
    public Map<String, Exception> addTopicsWithResults(NewTopic... topics) {
        Map<String, Exception> results = new HashMap<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", getBrokersAsString()))) {
            admin.createTopics(List.of(topics)).values().forEach((name, creation) -> {
                try {
                    creation.get(adminTimeoutSeconds, TimeUnit.SECONDS);
                    cluster.addedTopics().add(name);
                    results.put(name, null);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    results.put(name, e);
                } catch (ExecutionException | TimeoutException e) {
                    results.put(name, e);
                }
            });
        }
        return results;
    }

    private NewTopic[] withDefaults(String... names) {
        short replicas = (short) cluster.spec().ports().size();
        return Stream.of(names)
                .map(name -> new NewTopic(name, partitions, replicas))
                .toArray(NewTopic[]::new);
    }

    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, boolean seekToEnd, String... topics) {
        consumer.subscribe(List.of(topics));
        long beginNs = System.nanoTime();
        while (consumer.assignment().isEmpty()) {
            if (System.nanoTime() - beginNs > ASSIGNMENT_TIMEOUT.toNanos())
                throw new IllegalStateException("the consumer got no partition of " + List.of(topics)
                        + "; check that they exist, and that its group has no other member");
            consumer.poll(Duration.ofMillis(10));
        }
        if (seekToEnd) consumer.seekToEnd(consumer.assignment());
        else consumer.seekToBeginning(consumer.assignment());
        // A seek is lazy.
        consumer.assignment().forEach(consumer::position);
    }

    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, String... topics) {
        consumeFromEmbeddedTopics(consumer, false, topics);
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, boolean seekToEnd, String topic) {
        consumeFromEmbeddedTopics(consumer, seekToEnd, topic);
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, String topic) {
        consumeFromEmbeddedTopics(consumer, false, topic);
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer, boolean seekToEnd) {
        consumeFromEmbeddedTopics(consumer, seekToEnd, getTopics().toArray(String[]::new));
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer) {
        consumeFromAllEmbeddedTopics(consumer, false);
    }

    @Override
    public void destroy() {
        cluster.hosted().stop();
    }

    @Override
    public void afterPropertiesSet() {
        cluster.hosted().start();
    }

    @Override
    public EmbeddedKafkaBroker adminTimeout(int seconds) {
        adminTimeoutSeconds = seconds;
        return this;
    }

    @Override
    public EmbeddedKafkaBroker kafkaPorts(int... ports) {
        throw started("ports");
    }

    @Override
    public EmbeddedKafkaBroker brokerProperties(Map<String, String> properties) {
        throw started("brokerProperties");
    }

    @Override
    public EmbeddedKafkaBroker brokerListProperty(String name) {
        throw started("bootstrapServersProperty");
    }

    private static IllegalStateException started(String attribute) {
        return new IllegalStateException("the node has started already; set " + attribute + " in @EmbeddedChronik");
    }
}

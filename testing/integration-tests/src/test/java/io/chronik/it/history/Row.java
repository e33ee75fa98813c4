package io.chronik.it.history;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;

/// A topic with all followers on, its dead-letter topic, and what the test has written there.
final class Row {
    static final List<Integer> ALL_NODES = List.of(Site.ABSENT, 2, 1);

    /// An event, and whether the followers' node is down meanwhile.
    record Case(Event event, boolean isNodeDown) {
        boolean needsOutage() {
            return isNodeDown || event.outage != Outage.NODE;
        }

        @Override
        public String toString() {
            return event + (isNodeDown ? "/down" : "/up");
        }
    }

    private final Site site;
    private final String name;
    private final List<Case> cases;
    private final Schemas schemas = new Schemas(this);
    private final Writer writer = new Writer(this);
    private final Queue queue;
    private final Queue reminders;
    private final Map<String, ConsumerGroup> groups = new HashMap<>();
    private final Throttling throttling = new Throttling();
    private final Cells cells;
    private final Map<String, String> configs = new ConcurrentHashMap<>();
    private volatile String topic;
    private volatile Uuid topicId = Uuid.ZERO_UUID;
    private volatile List<Entry> entries = List.of();
    private volatile Effect effect = Effect.KEEPS;

    Row(Site site, int number, List<Case> cases, BiConsumer<Follower, Throwable> onFailure) {
        this.site = site;
        this.cases = cases;
        name = "row%02d".formatted(number);
        topic = name + "_0";
        queue = new Queue(this, name + "-jobs", false);
        reminders = new Queue(this, name + "-reminders", true);
        configs.putAll(Map.of(
                "min.insync.replicas", "1",
                "remote.storage.enable", Boolean.toString(!isEverCompacted()),
                "chronik.value.schema.validation", "id",
                "chronik.search.enable", "true",
                "chronik.sql.parquet.enable", "true",
                "chronik.iceberg.enable", "true",
                "chronik.iceberg.commit.interval.ms", "4000"));
        cells = new Cells(this, onFailure);
    }

    void create() {
        createTopic();
        schemas.register();
        createQueues();
    }

    void createTopic() {
        create(topic, configs);
    }

    void createQueues() {
        create(deadLetters(), Map.of("min.insync.replicas", "1", "errors.deadletterqueue.group.enable", "true"));
        queue.configure();
        reminders.configure();
    }

    private void create(String created, Map<String, String> settings) {
        NewTopic request = new NewTopic(created, Map.of(0, ALL_NODES)).configs(settings);
        Site.await("the topic " + created).untilAsserted(() -> {
            try {
                Clients.get(site.admin().createTopics(List.of(request)).all());
            } catch (TopicExistsException _) {
                // An earlier attempt has timed out, or the topic has outlived the event.
            }
        });
    }

    /// Changes settings that a topic of this row is also created with from now on.
    void configure(Map<String, String> changes) {
        configs.putAll(changes);
        site.configure(ConfigResource.Type.TOPIC, topic, configs);
    }

    /// Moves both topics, and makes the first replica their leader.
    void moveTo(List<Integer> replicas) {
        for (String moved : List.of(topic, deadLetters())) Replicas.move(site, moved, replicas);
    }

    /// Reads the log, which the followers are then compared with.
    private void scan() {
        Site.await("the end of all transactions")
                .untilAsserted(() -> assertThat(offsets(OffsetSpec.latest(), IsolationLevel.READ_COMMITTED))
                        .isEqualTo(offsets(OffsetSpec.latest())));
        topicId = site.cluster().describe(topic).topicId();
        entries = Entry.scan(site.cluster(), topic);
    }

    /// Writes records, and lets all followers have them.
    void writeAndFollow() {
        writer.write(site.cluster(), Writer.FEW);
        follow();
    }

    void follow() {
        scan();
        cells.follow();
    }

    void compare(Effect happened) {
        effect = happened;
        scan();
        cells.compare();
        effect = Effect.KEEPS;
    }

    boolean hasFailed() {
        return cells.hasFailed();
    }

    List<TopicPartition> partitions() {
        return site.cluster().describe(topic).partitions().stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .toList();
    }

    Map<TopicPartition, Long> offsets(OffsetSpec spec) {
        return offsets(spec, IsolationLevel.READ_UNCOMMITTED);
    }

    private Map<TopicPartition, Long> offsets(OffsetSpec spec, IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> request = partitions().stream().collect(toMap(each -> each, _ -> spec));
        return Clients.get(site.admin()
                        .listOffsets(request, new ListOffsetsOptions(isolation))
                        .all())
                .entrySet()
                .stream()
                .collect(toMap(Map.Entry::getKey, each -> each.getValue().offset()));
    }

    /// Returns the topic's next name, which the row uses from now on.
    String rename() {
        topic = name + "_" + (Integer.parseInt(topic.substring(name.length() + 1)) + 1);
        return topic;
    }

    /// What has happened since the followers were last compared.
    Effect effect() {
        return effect;
    }

    boolean isEverCompacted() {
        return cases.stream().anyMatch(each -> each.event().compacts());
    }

    boolean isCompacted() {
        return configs.getOrDefault("cleanup.policy", "").contains("compact");
    }

    Site site() {
        return site;
    }

    /// Begins the names of its topics, groups and subjects.
    String name() {
        return name;
    }

    List<Case> cases() {
        return cases;
    }

    String topic() {
        return topic;
    }

    String deadLetters() {
        return "dlq." + name;
    }

    /// At the last scan.
    Uuid topicId() {
        return topicId;
    }

    List<Entry> entries() {
        return entries;
    }

    /// As a query shows the entries.
    List<String> lines() {
        return entries.stream()
                .map(entry -> schemas.isUnknown(entry) ? entry.lineWithoutValue() : entry.line())
                .toList();
    }

    ConsumerGroup group(String suffix) {
        return groups.computeIfAbsent(suffix, _ -> new ConsumerGroup(this, name + "-" + suffix));
    }

    Collection<ConsumerGroup> groups() {
        return groups.values();
    }

    Throttling throttling() {
        return throttling;
    }

    Writer writer() {
        return writer;
    }

    Schemas schemas() {
        return schemas;
    }

    Queue queue() {
        return queue;
    }

    Queue reminders() {
        return reminders;
    }
}

package io.chronik.cli.seed;

import static java.util.Objects.requireNonNullElse;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.cluster.Quorum;
import io.chronik.admin.cluster.Topics;
import io.chronik.admin.record.NewRecord;
import io.chronik.admin.schema.RecordEncoders;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.host.text.TextFile;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// The topics that a node creates at startup if they do not exist, and the initial records of those that it
/// creates. Likewise the schemas of subjects that do not exist.
public final class Seed {
    public static final String VARIABLE = "KAFKA_CREATE_TOPICS";

    public static final List<String> TOPIC_FIELDS = List.of("topic", "partitions", "replicas", "configs");
    private static final int MOST_OBJECTS = 200_000;
    private static final Duration FOR_OTHER_NODES = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Map<String, NewTopic> topics = new LinkedHashMap<>();
    private final Map<String, List<SeedRecord>> records = new LinkedHashMap<>();
    private final List<SeedSchema> schemas = new ArrayList<>();

    private Seed() {}

    /// Parses `--seed` and `KAFKA_CREATE_TOPICS`, and validates everything that can be checked without a cluster.
    public static Seed read(@Nullable Path file, Map<String, String> environment) {
        Seed seed = new Seed();
        String separator = environment.getOrDefault(VARIABLE + "_SEPARATOR", ",");
        for (String each : environment.getOrDefault(VARIABLE, "").split(Pattern.quote(separator), -1)) {
            if (!each.isBlank()) at(VARIABLE + ": " + each.strip(), () -> seed.add(0, abbreviated(each.strip())));
        }
        if (file != null) {
            String text = textOf(file);
            at(file.toString(), () -> seed.addAll(JsonObject.parseAll(text, MOST_OBJECTS), file));
        }
        return seed;
    }

    private static String textOf(Path file) {
        try {
            return TextFile.read(file);
        } catch (IOException e) {
            throw new Failure("--seed " + e.getMessage(), e);
        }
    }

    private static void at(String place, Runnable reading) {
        try {
            reading.run();
        } catch (Failure | InvalidTopicException e) {
            throw new Failure(place + ": " + e.getMessage(), e);
        }
    }

    private static JsonObject abbreviated(String text) {
        List<String> names = List.of("topic", "partitions", "replicas", "configs");
        String[] parts = text.split("\\s*:\\s*", -1);
        if (parts.length > names.size()) throw new Failure("expected NAME[:PARTITIONS[:REPLICAS[:CLEANUP-POLICY]]]");
        if (parts.length == names.size()) parts[3] = Json.line(Map.of("cleanup.policy", parts[3]));
        Map<String, Optional<String>> fields = new HashMap<>();
        for (int i = 0; i < parts.length; i++)
            fields.put(names.get(i), Optional.of(parts[i]).filter(part -> !part.isEmpty()));
        return new JsonObject(fields);
    }

    private void addAll(List<JsonObject> objects, Path file) {
        for (int i = 0; i < objects.size(); i++) {
            JsonObject object = objects.get(i);
            int number = i + 1;
            at("entry " + number, () -> {
                if (object.has("subject") && !object.has("topic")) schemas.add(SeedSchema.of(object, file));
                else add(number, object);
            });
        }
        records.forEach((name, own) -> {
            int needed = 1
                    + own.stream()
                            .mapToInt(
                                    each -> requireNonNullElse(each.unencoded().partition(), -1))
                            .max()
                            .orElse(-1);
            NewTopic topic = topics.getOrDefault(name, new NewTopic(name, Optional.empty(), Optional.empty()));
            if (topic.numPartitions() > 0 && topic.numPartitions() < needed)
                throw new Failure("topic " + name + " has no partition " + (needed - 1));
            topics.put(
                    name,
                    topic.numPartitions() > 0 || needed == 0
                            ? topic
                            : new NewTopic(name, needed, topic.replicationFactor()).configs(topic.configs()));
        });
    }

    private void add(int entryNumber, JsonObject object) {
        String topic = object.text("topic");
        org.apache.kafka.common.internals.Topic.validate(topic);
        if (object.has("value"))
            records.computeIfAbsent(topic, _ -> new ArrayList<>()).add(SeedRecord.of(entryNumber, object));
        else if (TOPIC_FIELDS.containsAll(object.fields().keySet())) topics.put(topic, Topics.described(object));
        else
            throw new Failure("a record needs a value field, and a topic allows only topic, partitions, replicas"
                    + " and configs; this entry has "
                    + String.join(", ", object.fields().keySet()));
    }

    Collection<NewTopic> topics() {
        return topics.values();
    }

    /// Registers the missing subjects, and creates and fills the missing topics.
    /// `properties` are Kafka client properties.
    public void apply(Map<String, Object> properties) {
        try (Admin admin = Admin.create(properties);
                RegistryConnection registry = new RegistryConnection(properties)) {
            RegistryClient client = new RegistryClient(registry::send);
            registerSchemas(client);
            RecordEncoders encoders = new RecordEncoders(client);
            Set<String> existing = AdminResults.await(admin.listTopics().names());
            for (NewTopic topic : topics.values()) {
                if (!existing.contains(topic.name()))
                    at("cannot seed topic " + topic.name(), () -> {
                        // Encoding comes first, so that a bad record leaves no empty topic behind.
                        List<NewRecord> own = records.getOrDefault(topic.name(), List.of()).stream()
                                .map(record -> record.encode(encoders))
                                .toList();
                        if (create(admin, topic)) fill(properties, topic.name(), own);
                    });
            }
        }
    }

    private void registerSchemas(RegistryClient client) {
        if (schemas.isEmpty()) return;
        Set<String> existing = Set.copyOf(client.subjects(false));
        for (SeedSchema schema : schemas) {
            if (!existing.contains(schema.subject()))
                at("cannot seed subject " + schema.subject(), () -> schema.register(client));
        }
    }

    /// Returns false if the topic exists. Retries for a while if there are too few nodes for its replicas, because
    /// other nodes may still be starting.
    static boolean create(Admin admin, NewTopic topic) {
        long endNs = System.nanoTime() + FOR_OTHER_NODES.toNanos();
        while (true) {
            try {
                AdminResults.await(admin.createTopics(List.of(topic)).all());
                return true;
            } catch (Failure e) {
                if (e.getCause() instanceof TopicExistsException) return false;
                boolean mayPass = e.getCause() instanceof InvalidReplicationFactorException
                        && Quorum.of(admin)
                                .filter(quorum -> quorum.voters().size() > 1)
                                .isPresent();
                if (!mayPass || System.nanoTime() - endNs > 0) throw e;
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    /// If the records are rejected, the topic is kept, because clients may already have written to it.
    private static void fill(Map<String, Object> properties, String topic, List<NewRecord> own) {
        if (own.isEmpty()) return;
        try (var producer = new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer())) {
            own.stream()
                    .map(each -> producer.send(new ProducerRecord<>(
                            topic,
                            each.partition(),
                            Utils.toNullableArray(each.record().key()),
                            Utils.toNullableArray(each.record().value()),
                            List.of(each.record().headers()))))
                    .toList()
                    .forEach(AdminResults::await);
        } catch (Failure refused) {
            throw new Failure(refused.getMessage() + " (the topic was kept; delete it to seed it again)", refused);
        }
    }
}

package io.chronik.it.released;

import static java.util.Objects.requireNonNull;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.resource.ResourcePattern;
import org.jspecify.annotations.Nullable;

/// All that clients can read from a cluster, as lines of text that can be compared: topics with ids and settings, the
/// committed records of each partition as a hash, the committed offsets of each group, users and ACLs.
final class ClusterContents {
    /// Look-ups by time ask for this one, in the middle of what the samples hold.
    private static final long LOOKUP_MS = 1_790_000_200_500L;

    private static final String COMPACTED = "compact";

    private final Node node;
    private final List<String> lines = new ArrayList<>();

    private ClusterContents(Node node) {
        this.node = node;
    }

    static List<String> of(Node node) {
        ClusterContents contents = new ClusterContents(node);
        contents.read();
        return List.copyOf(contents.lines);
    }

    private void read() {
        try (Admin admin = Clients.admin(node);
                KafkaConsumer<byte[], byte[]> consumer =
                        Clients.byteConsumer(node, "isolation.level", "read_committed", "fetch.max.wait.ms", 10)) {
            lines.add("cluster " + Clients.get(admin.describeCluster().clusterId()));
            Map<String, TopicDescription> topics = new TreeMap<>(Clients.get(
                    admin.describeTopics(Clients.get(admin.listTopics().names()))
                            .allTopicNames()));
            for (TopicDescription topic : topics.values()) {
                Map<String, String> configs = configs(admin, topic.name());
                lines.add("topic %s %s %s".formatted(topic.name(), topic.topicId(), configs));
                boolean compacted = COMPACTED.equals(configs.get("cleanup.policy"));
                for (int i = 0; i < topic.partitions().size(); i++) {
                    partition(consumer, new TopicPartition(topic.name(), i), compacted);
                }
            }
            groups(admin);
            security(admin);
        }
    }

    /// What was set for the topic itself.
    private static Map<String, String> configs(Admin admin, String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Map<String, String> configs = new TreeMap<>();
        Config all = requireNonNull(
                Clients.get(admin.describeConfigs(List.of(resource)).all()).get(resource));
        for (ConfigEntry entry : all.entries()) {
            if (entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG) configs.put(entry.name(), entry.value());
        }
        return configs;
    }

    private void partition(KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition, boolean compacted) {
        List<TopicPartition> one = List.of(partition);
        long start = requireNonNull(consumer.beginningOffsets(one).get(partition));
        long end = requireNonNull(consumer.endOffsets(one).get(partition));
        OffsetAndTimestamp found =
                consumer.offsetsForTimes(Map.of(partition, LOOKUP_MS)).get(partition);
        consumer.assign(one);
        consumer.seekToBeginning(one);
        Hash records = new Hash();
        Map<String, byte[]> live = new TreeMap<>();
        Clients.readOn(consumer, record -> {
            records.add(record);
            if (record.value() == null) live.remove(HexFormat.of().formatHex(record.key()));
            else if (record.key() != null) live.put(HexFormat.of().formatHex(record.key()), record.value());
        });
        String known = "partition %s end=%d".formatted(partition, end);
        if (compacted) {
            // Cleaning goes on: only the newest value of each key is certain.
            Hash values = new Hash();
            live.forEach(values::add);
            lines.add("%s keys=%d sha256=%s".formatted(known, live.size(), values));
        } else {
            long at = found == null ? -1 : found.offset();
            lines.add("%s start=%d records=%d at=%d sha256=%s".formatted(known, start, records.count, at, records));
        }
    }

    private void groups(Admin admin) {
        TreeSet<String> ids = new TreeSet<>();
        Clients.get(admin.listGroups().all()).forEach(group -> ids.add(group.groupId()));
        for (String id : ids) {
            Map<String, String> offsets = new TreeMap<>();
            Clients.get(admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata())
                    .forEach((partition, offset) ->
                            offsets.put(partition.toString(), offset.offset() + "'" + offset.metadata() + "'"));
            lines.add("group " + id + " " + offsets);
        }
    }

    private void security(Admin admin) {
        new TreeMap<>(Clients.get(admin.describeUserScramCredentials().all()))
                .forEach((user, description) -> description
                        .credentialInfos()
                        .forEach(info ->
                                lines.add("user %s %s %d".formatted(user, info.mechanism(), info.iterations()))));
        Clients.get(admin.describeAcls(AclBindingFilter.ANY).values()).stream()
                .map(ClusterContents::line)
                .sorted()
                .forEach(lines::add);
    }

    private static String line(AclBinding acl) {
        ResourcePattern pattern = acl.pattern();
        AccessControlEntry entry = acl.entry();
        return "acl %s %s %s %s %s %s %s"
                .formatted(
                        pattern.resourceType(),
                        pattern.name(),
                        pattern.patternType(),
                        entry.principal(),
                        entry.host(),
                        entry.operation(),
                        entry.permissionType());
    }

    /// SHA-256 over offsets, times, keys, values and headers, each with its length.
    private static final class Hash {
        private final MessageDigest digest;
        private int count;

        Hash() {
            try {
                digest = MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
        }

        void add(ConsumerRecord<byte[], byte[]> record) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (DataOutputStream out = new DataOutputStream(bytes)) {
                out.writeLong(record.offset());
                out.writeLong(record.timestamp());
                write(out, record.key());
                write(out, record.value());
                for (Header header : record.headers()) {
                    out.writeUTF(header.key());
                    write(out, header.value());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            digest.update(bytes.toByteArray());
            count++;
        }

        void add(String key, byte[] value) {
            digest.update(key.getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            digest.update(value);
        }

        private static void write(DataOutputStream out, byte @Nullable [] value) throws IOException {
            out.writeInt(value == null ? -1 : value.length);
            out.write(Objects.requireNonNullElse(value, new byte[0]));
        }

        @Override
        public String toString() {
            return HexFormat.of().formatHex(digest.digest());
        }
    }
}

package io.chronik.it.fault.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.FileTrees;
import io.chronik.it.node.NodeProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Data of each kind that a disk gives up before it rejects records, in the order of `SpaceUse`.
final class Yielding {
    private static final int RECORD_BYTES = 256 << 10;
    private static final int MIB = 1 << 20;

    /// @param staysOn whether a node still has it
    private record Kind(String name, Predicate<NodeProcess> staysOn) {}

    private final Site site;
    private final List<Kind> kinds;

    /// `suffix` ends the names of its topics. Holds yield only if they take a tenth of the disk.
    Yielding(Site site, String suffix, int diskMiB) {
        this.site = site;
        Path uploaded = upload("archive" + suffix, diskMiB / 16);
        String trashed = trash("junk" + suffix, diskMiB / 16);
        TopicPartition held = hold("reminders" + suffix, diskMiB / 8);
        kinds = List.of(
                new Kind("Parquet copies", node -> hasFile(node, "sql/copies", ".parquet")),
                new Kind(
                        "uploaded segments",
                        node -> FileTrees.sizeBytes(node.dataDir().resolve(uploaded)) > 3 * MIB),
                new Kind("search indexes", node -> hasFile(node, "search/indexes", ".si")),
                new Kind("deleted topics", _ -> site.chronik("topic trash").contains(trashed)),
                new Kind("held records", _ -> site.offset(held, OffsetSpec.earliest()) == 0));
        site.await("data of each kind").untilAsserted(() -> assertThat(kinds).allMatch(this::staysEverywhere));
    }

    private static boolean hasFile(NodeProcess node, String directory, String suffix) {
        return FileTrees.below(node.dataDir().resolve(directory)).stream()
                .anyMatch(file -> file.toString().endsWith(suffix));
    }

    private Path upload(String topic, int sizeMiB) {
        TopicPartition partition =
                site.create(topic, Map.of("remote.storage.enable", "true", "segment.bytes", Integer.toString(MIB)));
        long lastOffset = fill(topic, sizeMiB);
        site.await("the upload").until(() -> site.offset(partition, OffsetSpec.latestTiered()) == lastOffset);
        return Path.of("partitions", site.topicId(topic) + "-0");
    }

    private String trash(String topic, int sizeMiB) {
        site.create(topic, Map.of());
        fill(topic, sizeMiB);
        site.delete(topic);
        return topic;
    }

    /// A job that is due tomorrow keeps all records behind it beyond their retention.
    private TopicPartition hold(String name, int sizeMiB) {
        TopicPartition partition = site.create(name, Map.of("segment.bytes", Integer.toString(MIB)));
        site.configureGroups(
                List.of(name), Map.of("share.auto.offset.reset", "earliest", "chronik.share.delay.enable", "true"));
        try (var producer = Site.producer(site.cluster())) {
            var job = new ProducerRecord<String, String>(name, "tomorrow");
            long dueMs = System.currentTimeMillis() + TimeUnit.DAYS.toMillis(1);
            job.headers().add("chronik.due", Long.toString(dueMs).getBytes(StandardCharsets.UTF_8));
            Clients.get(producer.send(job));
            Clients.get(producer.send(new ProducerRecord<>(name, "now")));
        }
        Map<String, Object> settings =
                Map.of("bootstrap.servers", site.cluster().bootstrap(), "group.id", name);
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(name));
            site.await("the job that is due")
                    .until(() -> !worker.poll(Duration.ofMillis(200)).isEmpty());
        }
        fill(name, sizeMiB);
        site.chronik("topic alter " + name + " --config retention.bytes=1");
        return partition;
    }

    /// Returns the last offset.
    private long fill(String topic, int sizeMiB) {
        long lastOffset = -1;
        try (var producer = Site.producer(site.cluster())) {
            for (int i = 0; i < sizeMiB * MIB / RECORD_BYTES; i++)
                lastOffset = Clients.get(producer.send(new ProducerRecord<>(topic, "x".repeat(RECORD_BYTES))))
                        .offset();
        }
        return lastOffset;
    }

    /// Fails if a kind is gone although each node has a kind before it. The trash and holds go on all nodes as soon as
    /// one needs that. Returns whether the last kind is gone.
    boolean checkOrder() {
        // From the last to the first, so that what goes meanwhile cannot look out of order.
        for (int gone = kinds.size() - 1; gone > 0; gone--) {
            if (staysEverywhere(kinds.get(gone))) continue;
            assertThat(kinds.subList(0, gone).stream()
                            .filter(this::staysEverywhere)
                            .map(Kind::name))
                    .as("what stays although the %s are gone", kinds.get(gone).name())
                    .isEmpty();
            return gone == kinds.size() - 1;
        }
        return false;
    }

    private boolean staysEverywhere(Kind kind) {
        return site.nodes().stream().allMatch(kind.staysOn);
    }
}

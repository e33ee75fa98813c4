package io.chronik.cli.copy;

import io.chronik.admin.cluster.Topics;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// A topic that gets records from elsewhere. It warns once about each way in which it treats them otherwise than
/// their user may expect. One thread.
public final class CopyTarget {
    private final String topic;
    private final Map<String, String> configs;
    private final Consumer<String> warnings;
    private final Set<String> warned = new HashSet<>();
    private int partitionCount;
    private @Nullable Admin growing;

    private CopyTarget(String topic, int partitionCount, Map<String, String> configs, Consumer<String> warnings) {
        this.topic = topic;
        this.partitionCount = partitionCount;
        this.configs = configs;
        this.warnings = warnings;
    }

    /// A user who may not read the topic's settings gets no warnings about them.
    public static CopyTarget of(Admin admin, String topic, int partitionCount, Consumer<String> warnings) {
        return new CopyTarget(topic, partitionCount, Topics.settingsOf(admin, topic), warnings);
    }

    /// Is called for a topic that was created for these records: it gets the partitions that they name.
    public void growWith(Admin admin) {
        growing = admin;
    }

    /// @throws Failure if the topic lacks it
    public void requirePartition(int partition) {
        if (partition < partitionCount) return;
        if (growing == null)
            throw new Failure("topic " + topic + " has no partition " + partition + "; its partition count is "
                    + partitionCount + ". Add partitions with `chronik topic alter`, or pass --repartition to place"
                    + " records by their keys");
        partitionCount = Math.max(partition, partition + 1);
        AdminResults.await(growing.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitionCount)))
                .all());
        warn("topic " + topic + " was created with the partitions that the records name; if their source has more,"
                + " add them before other producers write to it");
    }

    /// @throws Failure if the record names a partition that the topic lacks
    public void checkPartition(ProducerRecord<byte[], byte[]> record) {
        Integer partition = record.partition();
        if (partition == null) return;
        requirePartition(partition);
        if (growing != null) return;
        if (record.key() != null && Utils.toPositive(Utils.murmur2(record.key())) % partitionCount != partition)
            warn("records keep their partitions, but Java's producers would put some of their keys elsewhere in "
                    + topic + "; --repartition does that too");
    }

    public void checkTimestamp(ProducerRecord<byte[], byte[]> record, long nowMs) {
        Long timestampMs = record.timestamp();
        if (timestampMs == null) return;
        if ("LogAppendTime".equals(configs.get(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG))) {
            warn("records lose their timestamps, because " + topic + " has message.timestamp.type=LogAppendTime");
            return;
        }
        long retentionMs = Long.parseLong(configs.getOrDefault(TopicConfig.RETENTION_MS_CONFIG, "-1"));
        if (retentionMs >= 0
                && nowMs - timestampMs > retentionMs
                && configs.getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "").contains("delete"))
            warn("some records are older than the retention.ms of " + topic + ", and may be deleted within minutes");
    }

    private void warn(String warning) {
        if (warned.add(warning)) warnings.accept(warning);
    }
}

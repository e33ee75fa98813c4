package io.chronik.sql.copies.bucket;

import io.chronik.sql.copies.plan.CopyFile;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/// The keys of a topic's copies: `parquet/TOPIC/kafka_partition=N/TOPIC_ID-FILE`.
///
/// Spark and Trino skip directories that start with an underscore, and `partition` might be a column of the topic. The
/// topic id, in hexadecimal, tells the objects of a deleted topic from those of its successor.
public record BucketLayout(String topic, Uuid topicId) {
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{32}-\\d{19}-\\d{19}-v\\d+-[^/]*\\.parquet");
    private static final Pattern PARTITION = Pattern.compile("kafka_partition=(\\d{1,9})/");

    public String prefix() {
        return "parquet/" + topic + "/";
    }

    String prefix(int partition) {
        return prefix() + "kafka_partition=" + partition + "/";
    }

    String key(int partition, CopyFile file) {
        return prefix(partition) + idPart() + file.name();
    }

    /// Whether this or another release has written the object, for any topic of this name. Others are left alone.
    static boolean isCopy(String key) {
        return NAME.matcher(nameOf(key)).matches();
    }

    /// Whether the object is a copy of a partition that a topic with so many does not have.
    boolean isBeyond(String key, int partitionCount) {
        Matcher partition = PARTITION.matcher(key.substring(prefix().length()));
        return isCopy(key) && partition.lookingAt() && Integer.parseInt(partition.group(1)) >= partitionCount;
    }

    boolean isOfTopic(String key) {
        return isCopy(key) && nameOf(key).startsWith(idPart());
    }

    /// Empty unless the object is a copy of this topic in the current format.
    Optional<CopyFile> parse(int partition, String key) {
        String start = prefix(partition) + idPart();
        return key.startsWith(start) ? CopyFile.parse(key.substring(start.length())) : Optional.empty();
    }

    private String idPart() {
        return HexFormat.of().toHexDigits(topicId.getMostSignificantBits())
                + HexFormat.of().toHexDigits(topicId.getLeastSignificantBits()) + "-";
    }

    private static String nameOf(String key) {
        return key.substring(key.lastIndexOf('/') + 1);
    }
}

package io.chronik.cli.record;

import io.chronik.admin.cluster.Topics;
import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.client.TimeoutDiagnosis;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.record.internal.AbstractRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Explains why a record could not be produced: which limit it exceeded, and how to raise that limit. Queries the
/// cluster for details that the producer's exception lacks.
record ProduceErrors(ConnectionOptions connection) {
    private static final String MAX_REQUEST_SIZE = "max.request.size";

    String reason(ProducerRecord<byte[], byte[]> record, Exception error) {
        try {
            return switch (error) {
                case RecordTooLargeException _ when isProducerLimit(error) -> tooLargeToSend(sizeBytes(record));
                case RecordTooLargeException _ ->
                    tooLarge(
                            record.topic(), sizeBytes(record), "max.message.bytes", limit(record, "max.message.bytes"));
                case RecordBatchTooLargeException _ ->
                    tooLarge(record.topic(), sizeBytes(record), "segment.bytes", limit(record, "segment.bytes"));
                case TimeoutException _ -> timeoutReason(record);
                default -> AdminResults.reason(error);
            };
        } catch (Failure failure) {
            return TimeoutDiagnosis.isTimeout(failure)
                    ? TimeoutDiagnosis.reason(connection)
                    : String.valueOf(failure.getMessage());
        }
    }

    /// The uncompressed size of a batch that holds only this record. Size limits apply to batches.
    static long sizeBytes(ProducerRecord<byte[], byte[]> record) {
        return AbstractRecords.estimateSizeInBytesUpperBound(
                RecordBatch.CURRENT_MAGIC_VALUE,
                CompressionType.NONE,
                record.key(),
                record.value(),
                record.headers().toArray());
    }

    static String tooLarge(String topic, long sizeBytes, String setting, String limit) {
        return "a record of " + sizeBytes + " bytes is too large for topic " + topic + ": its " + setting + " is "
                + limit
                + "; raise it with `chronik topic alter " + topic + " -c " + setting + "=" + sizeBytes
                + "`, or compress with -z zstd";
    }

    /// Whether the producer's own limit was exceeded. That limit applies before compression.
    private static boolean isProducerLimit(Exception error) {
        String message = String.valueOf(error.getMessage());
        return message.contains(MAX_REQUEST_SIZE) || message.contains("buffer.memory");
    }

    private static String tooLargeToSend(long sizeBytes) {
        return "a record of " + sizeBytes + " bytes exceeds the producer's size limit; raise it with -X "
                + MAX_REQUEST_SIZE + "=" + sizeBytes + " -X buffer.memory=" + 2 * sizeBytes;
    }

    private String limit(ProducerRecord<byte[], byte[]> record, String setting) {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, record.topic());
        try (Admin admin = connection.admin()) {
            return AdminResults.await(AdminResults.resultFor(
                            topic, admin.describeConfigs(List.of(topic)).values()))
                    .get(setting)
                    .value();
        }
    }

    /// The producer also times out when the topic or partition does not exist.
    private String timeoutReason(ProducerRecord<byte[], byte[]> record) {
        Integer partition = record.partition();
        try (Admin admin = connection.admin()) {
            int count = Topics.named(admin, List.of(record.topic()))
                    .values()
                    .iterator()
                    .next()
                    .partitions()
                    .size();
            if (partition != null && partition >= count) {
                return "topic " + record.topic() + " has no partition " + partition + "; its partition count is "
                        + count;
            }
        }
        return TimeoutDiagnosis.reason(connection);
    }
}

package io.chronik.quorum.controller;

import io.chronik.base.Tags;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.controller.balancing.DiskReport;
import io.chronik.net.peer.TaggedFields;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// Carries a [DiskReport] in a tagged field of a heartbeat, which a controller of an older release ignores.
///
///     totalBytes int64 | usableBytes int64 | otherBytes int64 | length int16 | fileSystem UTF-8 | replicas
///     each replica, up to the end: topicId uuid | partition int32 | sizeBytes int64
public final class DiskReportField {
    private static final int HEADER_BYTES = 3 * Long.BYTES + Short.BYTES;
    private static final int REPLICA_BYTES = 3 * Long.BYTES + Integer.BYTES;

    private DiskReportField() {}

    public static RawTaggedField of(DiskReport report) {
        byte[] fileSystem = report.fileSystem().getBytes(StandardCharsets.UTF_8);
        ByteBuffer out = ByteBuffer.allocate(
                        HEADER_BYTES + fileSystem.length + report.largest().size() * REPLICA_BYTES)
                .putLong(report.totalBytes())
                .putLong(report.usableBytes())
                .putLong(report.otherBytes())
                .putShort((short) fileSystem.length)
                .put(fileSystem);
        report.largest()
                .forEach((key, sizeBytes) -> out.putLong(key.topicId().getMostSignificantBits())
                        .putLong(key.topicId().getLeastSignificantBits())
                        .putInt(key.partition())
                        .putLong(sizeBytes));
        return new RawTaggedField(Tags.DISK_REPORT, out.array());
    }

    /// Empty also if the field is malformed, which must not cost the node its heartbeat.
    static Optional<DiskReport> read(BrokerHeartbeatRequestData heartbeat) {
        try {
            return TaggedFields.find(heartbeat, Tags.DISK_REPORT).map(DiskReportField::read);
        } catch (BufferUnderflowException malformed) {
            return Optional.empty();
        }
    }

    private static DiskReport read(ByteBuffer in) {
        long totalBytes = in.getLong();
        long usableBytes = in.getLong();
        long otherBytes = in.getLong();
        byte[] fileSystem = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(fileSystem);
        Map<PartitionKey, Long> largest = new HashMap<>();
        while (in.hasRemaining()) {
            largest.put(new PartitionKey(new Uuid(in.getLong(), in.getLong()), in.getInt()), in.getLong());
        }
        return new DiskReport(
                new String(fileSystem, StandardCharsets.UTF_8), totalBytes, usableBytes, largest, otherBytes);
    }
}

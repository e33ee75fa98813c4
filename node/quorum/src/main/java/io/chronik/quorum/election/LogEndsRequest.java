package io.chronik.quorum.election;

import io.chronik.base.Tags;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.partitions.LogComparison;
import io.chronik.metadata.controller.partitions.LogEnd;
import io.chronik.metadata.controller.partitions.LogEnds;
import io.chronik.net.peer.TaggedFields;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsResponseData;
import org.apache.kafka.common.requests.AssignReplicasToDirsRequest;

/// A [LogEnds.Report] as a tagged field of an otherwise empty AssignReplicasToDirs. For each replica:
///
///     topicId uuid | partition int32 | leaderEpoch int32 | lastEpoch int32 | endOffset int64
///     | highWatermark int64 | damageEndOffset int64 | waitedMs int64
public final class LogEndsRequest {
    private static final int REPLICA_BYTES = 6 * Long.BYTES + 3 * Integer.BYTES;

    private LogEndsRequest() {}

    static AssignReplicasToDirsRequest.Builder of(LogEnds.Report report) {
        ByteBuffer out = ByteBuffer.allocate(report.logs().size() * REPLICA_BYTES);
        report.logs()
                .forEach((key, log) -> out.putLong(key.topicId().getMostSignificantBits())
                        .putLong(key.topicId().getLeastSignificantBits())
                        .putInt(key.partition())
                        .putInt(log.leaderEpoch())
                        .putInt(log.lastEpoch())
                        .putLong(log.endOffset())
                        .putLong(log.highWatermark())
                        .putLong(log.damageEndOffset())
                        .putLong(log.waitedMs()));
        var request =
                new AssignReplicasToDirsRequestData().setBrokerId(report.node()).setBrokerEpoch(report.nodeEpoch());
        return new AssignReplicasToDirsRequest.Builder(TaggedFields.add(request, Tags.LOG_ENDS, out.array()));
    }

    /// Empty for a request that reports lost replicas.
    public static Optional<LogEnds.Report> read(AssignReplicasToDirsRequestData request) {
        return TaggedFields.find(request, Tags.LOG_ENDS)
                .map(field ->
                        new LogEnds.Report(request.brokerId(), request.brokerEpoch(), logs(request.brokerId(), field)));
    }

    private static Map<PartitionKey, LogEnd> logs(int node, ByteBuffer in) {
        if (in.remaining() % REPLICA_BYTES != 0)
            throw new InvalidRequestException("The report of log ends is truncated.");
        Map<PartitionKey, LogEnd> logs = new LinkedHashMap<>();
        while (in.hasRemaining()) {
            logs.put(
                    new PartitionKey(new Uuid(in.getLong(), in.getLong()), in.getInt()),
                    new LogEnd(node, in.getInt(), in.getInt(), in.getLong(), in.getLong(), in.getLong(), in.getLong()));
        }
        return logs;
    }

    /// On the controller: adds the report to `known`, and elects the leaders that can now be chosen.
    public static Decision<AssignReplicasToDirsResponseData> decide(
            LogEnds.Report report, LogEnds known, LogComparison comparison) {
        known.put(report);
        return new Decision<>(comparison.decide(report.logs().keySet(), known), new AssignReplicasToDirsResponseData());
    }
}

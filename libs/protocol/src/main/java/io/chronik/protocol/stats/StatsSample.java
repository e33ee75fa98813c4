package io.chronik.protocol.stats;

import io.chronik.protocol.ChronikTaggedField;
import io.chronik.protocol.NodeClient;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsResponse;

/// The statistics of a node or a cluster for the [#STEP_MS] before `timeMs`. Rates are per second.
public record StatsSample(
        long timeMs,
        double recordsIn,
        double bytesIn,
        double bytesOut,
        double fsyncP99Ms,
        int underReplicated,
        long diskFreeBytes,
        long diskBytes)
        implements ChronikTaggedField.Writing {
    public static final long STEP_MS = 5_000;

    /// The number of samples that a node keeps, which covers 15 minutes.
    public static final int STEPS = 180;

    /// A node's samples, oldest first. Requires DESCRIBE on the cluster.
    public static List<StatsSample> of(NodeClient nodeClient, Node node) {
        var request =
                new DescribeLogDirsRequest.Builder(ChronikTaggedField.requestIn(new DescribeLogDirsRequestData()));
        var response =
                nodeClient.send(node, request, DescribeLogDirsResponse.class).data();
        NodeClient.check(response.errorCode(), null, "node " + node.id());
        return ChronikTaggedField.read(response, in -> ChronikTaggedField.readAll(in, StatsSample::from))
                .orElse(List.of());
    }

    /// Combines the nodes' samples: sums of the rates, the slowest fsync and the fullest disk. Drops the newest
    /// sample if some nodes have not taken it yet.
    public static List<StatsSample> ofCluster(Collection<List<StatsSample>> nodes) {
        TreeMap<Long, StatsSample> steps = new TreeMap<>();
        nodes.forEach(node -> node.forEach(step -> steps.merge(step.timeMs, step, StatsSample::plus)));
        if (nodes.stream().anyMatch(node -> !node.isEmpty() && node.getLast().timeMs < steps.lastKey()))
            steps.pollLastEntry();
        return List.copyOf(steps.values());
    }

    public double diskFreeShare() {
        return diskBytes <= 0 ? 1 : (double) diskFreeBytes / diskBytes;
    }

    private StatsSample plus(StatsSample other) {
        StatsSample fuller = diskFreeShare() <= other.diskFreeShare() ? this : other;
        return new StatsSample(
                timeMs,
                recordsIn + other.recordsIn,
                bytesIn + other.bytesIn,
                bytesOut + other.bytesOut,
                Math.max(fsyncP99Ms, other.fsyncP99Ms),
                underReplicated + other.underReplicated,
                fuller.diskFreeBytes,
                fuller.diskBytes);
    }

    @Override
    public void to(DataOutput out) throws IOException {
        out.writeLong(timeMs);
        out.writeDouble(recordsIn);
        out.writeDouble(bytesIn);
        out.writeDouble(bytesOut);
        out.writeDouble(fsyncP99Ms);
        out.writeInt(underReplicated);
        out.writeLong(diskFreeBytes);
        out.writeLong(diskBytes);
    }

    private static StatsSample from(DataInput in) throws IOException {
        return new StatsSample(
                in.readLong(),
                in.readDouble(),
                in.readDouble(),
                in.readDouble(),
                in.readDouble(),
                in.readInt(),
                in.readLong(),
                in.readLong());
    }
}

package io.chronik.admin.cluster;

import io.chronik.admin.Note;
import io.chronik.admin.Wire;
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

/// How a node, or a cluster, was in the [#STEP_MS] before `timeMs`. Rates are a second's.
public record Vitals(
        long timeMs,
        double recordsIn,
        double bytesIn,
        double bytesOut,
        double fsyncP99Ms,
        int underReplicated,
        long diskFreeBytes,
        long diskBytes)
        implements Note.Writing {
    public static final long STEP_MS = 5_000;

    /// So many steps a node remembers: a quarter of an hour.
    public static final int STEPS = 180;

    /// The oldest first. Needs the right to describe the cluster.
    public static List<Vitals> of(Wire wire, Node node) {
        var request = new DescribeLogDirsRequest.Builder(Note.askIn(new DescribeLogDirsRequestData()));
        var answer = wire.ask(node, request, DescribeLogDirsResponse.class).data();
        Wire.check(answer.errorCode(), null, "node " + node.id());
        return Note.read(answer, in -> Note.readAll(in, Vitals::from)).orElse(List.of());
    }

    /// Sums, the slowest fsync and the fullest disk. Without a last step that some nodes have yet to take.
    public static List<Vitals> ofCluster(Collection<List<Vitals>> nodes) {
        TreeMap<Long, Vitals> steps = new TreeMap<>();
        nodes.forEach(node -> node.forEach(step -> steps.merge(step.timeMs, step, Vitals::plus)));
        if (nodes.stream().anyMatch(node -> !node.isEmpty() && node.getLast().timeMs < steps.lastKey()))
            steps.pollLastEntry();
        return List.copyOf(steps.values());
    }

    public double diskFreeShare() {
        return diskBytes <= 0 ? 1 : (double) diskFreeBytes / diskBytes;
    }

    private Vitals plus(Vitals other) {
        Vitals fuller = diskFreeShare() <= other.diskFreeShare() ? this : other;
        return new Vitals(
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

    private static Vitals from(DataInput in) throws IOException {
        return new Vitals(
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

package io.chronik.it.cluster;

import io.chronik.harness.DefaultDeadline;
import io.chronik.it.cluster.load.SteadyLoad;
import io.chronik.it.node.TempDirs;
import io.chronik.it.wire.RawKafka;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/// `testing/integration-tests/overload.sh`: three nodes with default timeouts under load, beside processes that only
/// burn CPU.
final class OverloadCommand {
    private static final int NODES = 3;
    private static final int PARTITIONS = 6;
    private static final int METADATA_VERSION = 12;
    private static final Map<String, String> BOUNDED =
            Map.of("retention.bytes", "268435456", "segment.bytes", "16777216");

    private OverloadCommand() {}

    /// Seconds, and the number of busy processes.
    public static void main(String[] arguments) throws IOException, InterruptedException {
        DefaultDeadline.apply();
        boolean calm;
        ClusterProcess cluster = ClusterProcess.of(NODES, TempDirs.create("chronik-it-overload"));
        Runtime.getRuntime().addShutdownHook(new Thread(OverloadCommand::endChildren));
        try (cluster) {
            cluster.start().awaitHealthy(NODES);
            calm = run(cluster, Long.parseLong(arguments[0]), Integer.parseInt(arguments[1]));
        } finally {
            cluster.delete();
        }
        System.exit(calm ? 0 : 1);
    }

    private static boolean run(ClusterProcess cluster, long seconds, int busyCount)
            throws IOException, InterruptedException {
        String topic = cluster.createTopic("overload", PARTITIONS, NODES, BOUNDED);
        try (SteadyLoad load = new SteadyLoad(cluster, topic, PARTITIONS);
                IdleConnections idle = new IdleConnections(cluster)) {
            ClusterProcess.await("records in the consumer group").until(() -> load.consumed() > 0);
            Map<String, Integer> epochsBefore = leaderEpochs(cluster);
            long controllerEpoch = cluster.quorum().leaderEpoch();
            long acknowledgedBefore = load.acknowledged();
            long consumedBefore = load.consumed();
            long closedBefore = load.closedConnections();

            starve(seconds, busyCount);

            long acknowledged = load.acknowledged() - acknowledgedBefore;
            long consumed = load.consumed() - consumedBefore;
            long closed = idle.closedCount() + load.closedConnections() - closedBefore;
            long controllerChanges = cluster.quorum().leaderEpoch() - controllerEpoch;
            long leaderChanges = leaderEpochs(cluster).entrySet().stream()
                    .mapToLong(now -> now.getValue() - epochsBefore.getOrDefault(now.getKey(), 0))
                    .sum();
            System.out.printf(
                    "%d s beside %d busy processes on %d cores%n",
                    seconds, busyCount, Runtime.getRuntime().availableProcessors());
            print("records acknowledged", acknowledged);
            print("records consumed", consumed);
            print("records failed", load.failed());
            print("connections closed", closed);
            print("partition leader changes", leaderChanges);
            print("controller elections", controllerChanges);
            for (int id : cluster.ids()) {
                cluster.node(id).logLines().stream()
                        .filter(line ->
                                line.contains(" WARN ") || line.contains(" ERROR ") || line.contains("overloaded"))
                        .forEach(line -> System.out.println("node " + id + ": " + line));
            }
            return acknowledged > 0 && consumed > 0 && load.failed() + closed + leaderChanges + controllerChanges == 0;
        }
    }

    private static void starve(long seconds, int busyCount) throws IOException, InterruptedException {
        List<Process> busy = new ArrayList<>();
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        try {
            // Each waits for a line, so that all begin at once, and ends by itself should this process be killed.
            for (int i = 0; i < busyCount; i++)
                busy.add(new ProcessBuilder("sh", "-c", "read -r go; while kill -0 $PPID; do :; done").start());
            for (Process process : busy) process.getOutputStream().close();
            TimeUnit.NANOSECONDS.sleep(endNs - System.nanoTime());
        } finally {
            busy.forEach(Process::destroyForcibly);
        }
    }

    /// Of all partitions, those of the consumer groups' offsets too.
    private static Map<String, Integer> leaderEpochs(ClusterProcess cluster) {
        MetadataResponseData metadata = ClusterProcess.await("metadata").until(() -> metadata(cluster), _ -> true);
        Map<String, Integer> epochs = new TreeMap<>();
        for (var topic : metadata.topics()) {
            for (var partition : topic.partitions())
                epochs.put(topic.name() + "-" + partition.partitionIndex(), partition.leaderEpoch());
        }
        return epochs;
    }

    private static MetadataResponseData metadata(ClusterProcess cluster) {
        try (RawKafka kafka = cluster.raw(1)) {
            return kafka.wire()
                    .call(
                            ApiKeys.METADATA,
                            METADATA_VERSION,
                            new MetadataRequestData().setTopics(null),
                            MetadataResponseData.class);
        }
    }

    private static void print(String what, long count) {
        System.out.printf("%-26s %d%n", what, count);
    }

    private static void endChildren() {
        ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
    }
}

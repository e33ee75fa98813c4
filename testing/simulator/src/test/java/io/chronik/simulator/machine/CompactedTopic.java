package io.chronik.simulator.machine;

import io.chronik.log.cleaner.Compaction;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.LogFailure;
import io.chronik.replication.Partition;
import io.chronik.simulator.ClientApis;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.Workload;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Not a fault by itself: the first topic is compacted, by each replica at its own times. The bad machine's holes
/// then look like gaps, and its repairs get batches that were compacted differently.
record CompactedTopic(BadMachine machine, SeededRandom chance) implements MachineFault, Workload {
    static final String NAME = "compaction";
    private static final int INDEX = 0;
    private static final int KEYS = 40;

    @Override
    public void start() {
        Cluster cluster = machine.cluster();
        if (!cluster.workload().equals(Workload.PLAIN)
                || cluster.topics().isMirror(INDEX)
                || cluster.topics().stateCount() > 0) return;
        var settings = new LogSettings.CompactionSettings(true, 0, Long.MAX_VALUE, 0.1, chance.between(0, 3_000));
        cluster.topics().adjustSettings((_, index, plain) -> index == INDEX ? plain.withCompaction(settings) : plain);
        cluster.use(this, ClientApis.Extra.NONE);
        cluster.oracle().expectCompaction(INDEX);
        machine.every(40, chance, () -> chance.pick(cluster.nodes()).running().ifPresent(this::compact));
    }

    @Override
    public SimpleRecord[] shape(SimpleRecord[] plain) {
        return Stream.of(plain)
                .map(record -> new SimpleRecord(
                        record.timestamp(), ByteBuffer.wrap(new byte[] {(byte) chance.below(KEYS)}), record.value()))
                .toArray(SimpleRecord[]::new);
    }

    private void compact(SimulatedNode.RunningNode node) {
        node.partition(INDEX)
                .ifPresent(partition -> partition.lane().execute(() -> prepare(node.process(), partition)));
    }

    /// Never what a producer may still retry: compaction keeps only its last batch, as in Kafka.
    private void prepare(SimulatedProcess process, Partition partition) {
        long endOffset = partition.view().log().current().sealedEndOffset();
        if (machine.cluster().clients().stream().anyMatch(client -> client.needsFrom(INDEX) < endOffset)) return;
        partition.compaction().prepare(Long.MAX_VALUE).ifPresent(compaction -> {
            machine.cluster().oracle().onCompacting(INDEX, endOffset);
            process.afterMs(chance.between(0, 10), () -> {
                compaction.run();
                partition.lane().execute(() -> complete(partition, compaction));
            });
        });
    }

    private void complete(Partition partition, Compaction compaction) {
        try {
            machine.cluster()
                    .trace(
                            "%s: compaction saves %d bytes",
                            partition.id(), partition.compaction().complete(compaction));
            // A segment that a failed append has rolled was not published as sealed.
            machine.cluster()
                    .oracle()
                    .onCompacting(INDEX, partition.view().log().cleanEndOffset());
        } catch (LogFailure failure) {
            machine.cluster().trace("%s: %s", partition.id(), failure);
        }
    }
}

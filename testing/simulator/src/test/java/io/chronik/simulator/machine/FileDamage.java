package io.chronik.simulator.machine;

import io.chronik.log.SimulatedDisk;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.replication.Partition;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.environment.SeededRandom;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/// Damages a file of a replica, whether the node runs or not. It is a segment in most cases, and otherwise an index
/// or a checkpoint. Sometimes the node crashes right afterwards, so that recovery finds the damage before a read does.
final class FileDamage implements MachineFault {
    private static final int BLOCK_BYTES = Disk.SECTOR_BYTES;
    private static final int SCRUB_MS = 250;

    enum Kind {
        BIT_FLIP,
        LOST_BLOCK,
        TORN_BLOCK,
        CUT_FILE,
        MISSING_FILE;

        String faultName() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final Kind kind;
    private final BadMachine machine;
    private final Cluster cluster;
    private final SeededRandom chance;

    /// The partitions that were damaged since their last scrub.
    private final Set<Integer> unscrubbed = new TreeSet<>();

    private FileDamage(Kind kind, BadMachine machine, SeededRandom chance) {
        this.kind = kind;
        this.machine = machine;
        this.cluster = machine.cluster();
        this.chance = chance;
    }

    static void addTo(BadMachine machine) {
        for (Kind kind : Kind.values())
            machine.add(kind.faultName(), (_, chance) -> new FileDamage(kind, machine, chance));
    }

    @Override
    public void start() {
        machine.cluster().every(chance.between(100, 500), chance, this::strike);
        scrub();
    }

    @Override
    public boolean isRepaired() {
        return unscrubbed.stream()
                .noneMatch(index ->
                        cluster.state(index).replicas().contains(machine.node().id()));
    }

    private void strike() {
        int index = chance.below(cluster.topics().count());
        if (!machine.hasSecondCopy(index)) return;
        SimulatedNode node = machine.node();
        boolean segment = chance.percent(75);
        List<String> names = node.disk().list(node.directory(index)).stream()
                .filter(name -> name.endsWith(".log") == segment)
                .toList();
        if (names.isEmpty()) return;
        damage(node.disk(), node.directory(index).resolve(chance.percent(30) ? names.getLast() : chance.pick(names)));
        unscrubbed.add(index);
        if (!node.isUp() || !chance.percent(20)) return;
        node.kill();
        cluster.time().afterMs(chance.between(1, 60), node::start);
    }

    private void damage(SimulatedDisk disk, Path file) {
        byte[] bytes = disk.content(file);
        if (bytes.length == 0) return;
        int at = chance.below(bytes.length);
        int block = at - at % BLOCK_BYTES;
        int blockEnd = Math.min(bytes.length, block + BLOCK_BYTES);
        cluster.trace("%s at %d of %d in %s", kind, at, bytes.length, file);
        switch (kind) {
            case BIT_FLIP -> bytes[at] ^= (byte) (1 << chance.below(Byte.SIZE));
            case LOST_BLOCK -> Arrays.fill(bytes, block, blockEnd, (byte) 0);
            case TORN_BLOCK -> {
                for (int i = at; i < blockEnd; i++) bytes[i] = (byte) chance.below(256);
            }
            case CUT_FILE -> bytes = Arrays.copyOf(bytes, at);
            case MISSING_FILE -> {
                disk.remove(file);
                return;
            }
        }
        disk.replace(file, bytes);
    }

    /// Finds what no read has come across.
    private void scrub() {
        machine.node()
                .running()
                .ifPresent(running -> running.process()
                        .run(() -> unscrubbed.removeIf(index -> running.partition(index)
                                .filter(FileDamage::isIntact)
                                .isPresent())));
        cluster.time().afterMs(SCRUB_MS, this::scrub);
    }

    private static boolean isIntact(Partition partition) {
        LogView log = partition.view().log().current();
        try {
            for (long offset = 0; offset < log.endOffset(); )
                offset = log.verify(offset, Long.MAX_VALUE, 1 << 20, (_, _) -> {})
                        .nextOffset();
            return !log.damaged();
        } catch (LogFailure closedMeanwhile) {
            return false;
        }
    }
}

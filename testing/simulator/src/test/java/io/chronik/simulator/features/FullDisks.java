package io.chronik.simulator.features;

import io.chronik.log.SimulatedDisk;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.read.LogState;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceLimits;
import io.chronik.log.space.SpaceReport;
import io.chronik.log.space.SpaceUse;
import io.chronik.log.space.SpaceUser;
import io.chronik.log.space.Writer;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.SimulatedNode.RunningNode;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.Oracle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The disks are small, and another program fills and frees them. At the end they are enlarged, and the other
/// activities check that everything resumes. Plain files stand in for the kinds whose loss no model could follow, or
/// which are not simulated.
///
/// - D1: a kind yields only while the disk is short, and those before it have nothing left to give.
/// - D2: records leave the reserve free, and a cache or an index leaves much more.
/// - D3: a disk does not stay short while a kind has something to give.
public final class FullDisks implements Activity {
    private static final List<SpaceUse> STAND_INS =
            List.of(SpaceUse.CACHES, SpaceUse.SEARCH_INDEXES, SpaceUse.TRASH, SpaceUse.HELD);

    /// A node whose disk has room checks it every five seconds.
    private static final int YIELD_MS = 11_000;

    private static final Path ROOT = Path.of("/");

    private final Cluster cluster;
    private final SeededRandom chance;
    private final long diskBytes;
    private final Map<Integer, Watched> watched = new HashMap<>();
    private boolean hasFaults = true;

    private static final class Watched {
        final RunningNode running;
        final List<StandIn> users = new ArrayList<>();
        // At the last look.
        boolean wasFull;
        long foreignBytes;
        long writtenBytes;

        Watched(RunningNode running) {
            this.running = running;
        }
    }

    public FullDisks(Cluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance("full disks");
        // The model of a queue allows no hold to yield, so those must stay below a tenth of the disk.
        this.diskBytes =
                (long) chance.pick(cluster.has(Feature.QUEUE) ? List.of(4_096) : List.of(256, 1_024, 4_096)) << 10;
        cluster.nodes().forEach(node -> node.resizeDisk(diskBytes));
    }

    @Override
    public void start() {
        cluster.every(500, chance, this::fill);
        watch();
    }

    private void fill() {
        SimulatedNode node = chance.pick(cluster.nodes());
        if (!hasFaults || !node.isUp()) return;
        Watched known = watched(node, node.running().orElseThrow());
        int freePermille = chance.pick(List.of(0, 1, 12, 20, 35, 50, 80, 150, 230, 1_000, 1_000));
        cluster.trace("another program leaves %d permille of the disk of node %d", freePermille, node.id());
        node.disk().foreignBytes(0);
        for (StandIn user : known.users) {
            if (user.use.compareTo(SpaceUse.TRASH) >= 0 && chance.percent(50)) user.grow(diskBytes / 9);
        }
        long freeBytes = diskBytes * freePermille / 1_000;
        node.disk().foreignBytes(Math.max(0, diskBytes - node.disk().usedBytes() - freeBytes));
    }

    private void watch() {
        if (!hasFaults) return;
        for (SimulatedNode node : cluster.nodes()) node.running().ifPresent(running -> watch(node, running));
        cluster.time().afterMs(chance.between(1, 40), this::watch);
    }

    private void watch(SimulatedNode node, RunningNode running) {
        Watched known = watched(node, running);
        checkReserve(node, known);
        if (running.process().runs()) known.users.forEach(StandIn::work);
    }

    private Watched watched(SimulatedNode node, RunningNode running) {
        Watched known = watched.get(node.id());
        if (known != null && known.running.equals(running)) return known;
        Watched started = new Watched(running);
        for (SpaceUse use : STAND_INS) {
            started.users.add(new StandIn(use, node.disk(), running.registry().space()));
            running.registry().space().relief().register(use, started.users.getLast());
        }
        watched.put(node.id(), started);
        return started;
    }

    /// Until its next check, the node may write what it was granted before the disk was filled.
    private void checkReserve(SimulatedNode node, Watched known) {
        long writtenBytes = 0;
        for (int index = 0; index < cluster.topics().dataCount(); index++) {
            writtenBytes += known.running
                    .partition(index)
                    .map(partition -> ((LogState) partition.view().log()).writtenBytes())
                    .orElse(0L);
        }
        long freeBytes = node.disk().usableBytes(ROOT);
        boolean isFull = freeBytes < diskBytes / 32 / 2
                && known.running.registry().space().isFull();
        if (isFull && known.wasFull && known.foreignBytes == node.disk().foreignBytes()) {
            cluster.reached().add(Milestone.DISK_FULL);
            Oracle.check(
                    writtenBytes <= known.writtenBytes, "D2: node %d writes with %d bytes free", node.id(), freeBytes);
        }
        known.wasFull = isFull;
        known.foreignBytes = node.disk().foreignBytes();
        known.writtenBytes = writtenBytes;
    }

    @Override
    public void endFaults() {
        hasFaults = false;
        for (SimulatedNode node : cluster.nodes()) {
            node.fillDisk(false);
            node.resizeDisk(SimulatedNode.DISK_BYTES);
        }
    }

    /// D3, on a node that is left alone with a short disk.
    @Override
    public void finish() {
        SimulatedNode node = chance.pick(cluster.nodes());
        if (!node.isUp() || !chance.percent(30) || lacksCompaction(node)) return;
        List<StandIn> lesser = watched(node, node.running().orElseThrow()).users.stream()
                .filter(user -> user.use != SpaceUse.HELD)
                .toList();
        lesser.forEach(user -> user.grow(1_000));
        node.takePercent(85);
        cluster.await(
                "D3: nothing yields to a short disk",
                () -> lesser.stream()
                        .filter(user -> user.sizeBytes() > 0)
                        .findFirst()
                        .map(user -> user.space.report()),
                YIELD_MS,
                () -> 0);
        node.fillDisk(false);
    }

    /// The later kinds wait for a compaction that a full disk has asked for, and only some seeds run compactions.
    private boolean lacksCompaction(SimulatedNode node) {
        return !cluster.has(Feature.COMPACTION)
                && cluster.replicas()
                        .anyMatch(replica -> replica.node().equals(node)
                                && replica.partition().compaction().isPressed());
    }

    /// One file, which goes as a whole.
    private final class StandIn implements SpaceUser {
        private final SpaceUse use;
        private final SimulatedDisk disk;
        private final DiskSpace space;
        private final Path path;

        StandIn(SpaceUse use, SimulatedDisk disk, DiskSpace space) {
            this.use = use;
            this.disk = disk;
            this.space = space;
            this.path = Path.of("/data", use.label());
        }

        void work() {
            if (use == SpaceUse.HELD) {
                boolean isShort = disk.usableBytes(path) < space.limits().heldBytes();
                if (isShort && sizeBytes() > 0 && space.relief().hasReached(use)) give();
            } else if (use != SpaceUse.TRASH && sizeBytes() == 0) {
                long bytes = diskBytes / 50;
                if (space.roomBytes(use == SpaceUse.CACHES ? Writer.CACHE : Writer.SEARCH_INDEX) < bytes) return;
                grow(bytes);
                Oracle.check(disk.usableBytes(path) >= disk.totalBytes(path) / 5, "D2: %s take the logs' room", use);
            }
        }

        void grow(long bytes) {
            if (sizeBytes() > 0 || disk.usableBytes(path) < bytes + diskBytes / 8) return;
            try (DiskFile file = disk.open(path, true)) {
                file.write(ByteBuffer.allocate((int) bytes), 0);
                file.sync();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            var _ = space.relief().check(cluster.time().nowMs()); // As a deletion makes the trash do.
        }

        @Override
        public long sizeBytes() {
            return disk.exists(path) ? disk.content(path).length : 0;
        }

        @Override
        public long minFreeBytes(SpaceLimits limits) {
            return switch (use) {
                case SEARCH_INDEXES -> limits.lastResortBytes();
                case HELD -> limits.heldBytes();
                default -> limits.lowBytes();
            };
        }

        @Override
        public void free(long bytes) {
            if (use != SpaceUse.HELD) give();
        }

        private void give() {
            cluster.trace("%s yield with %d bytes free", use, disk.usableBytes(path));
            Oracle.check(disk.usableBytes(path) < disk.totalBytes(path) / 3, "D1: %s yield to a disk with room", use);
            for (SpaceReport.Use other : space.report().uses()) {
                // What is uploaded or dirty grows between two checks, and holds go by the last.
                boolean isSteady = use != SpaceUse.HELD || STAND_INS.contains(other.kind());
                Oracle.check(
                        !isSteady || other.kind().compareTo(use) >= 0 || other.yieldableBytes() == 0,
                        "D1: %s yield while %s stay",
                        use,
                        other);
            }
            cluster.reached().add(use == SpaceUse.HELD ? Milestone.HELD_YIELDED : Milestone.LESSER_YIELDED);
            try {
                disk.delete(path);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}

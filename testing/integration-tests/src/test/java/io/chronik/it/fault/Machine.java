package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.ClusterNetwork;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The disk and the network namespace of one node, and the ways to break them. The disk is a loop device whose
/// image lies on a second file system, so that either can be frozen.
final class Machine implements AutoCloseable {
    enum Fault {
        /// Writes reach the page cache, and fsync hangs.
        STALLED_DEVICE,
        /// Every write hangs, also on event loops.
        FROZEN_FILE_SYSTEM,
        SLOW_DISK,
        FULL_DISK,
        READ_ONLY_DISK,
        CUT_FROM_PEERS,
        CUT_FROM_ONE_PEER,
        CANNOT_SEND,
        INTERNAL_PORT_BLOCKED,
        LARGE_PACKETS_DROPPED,
        PACKET_LOSS
    }

    private final ClusterProcess cluster;
    private final int id;
    private final OwnDisk shelf;
    private final OwnDisk disk;
    private final FaultyDisk calls;
    private Runnable repair = () -> {};

    Machine(ClusterProcess cluster, int id) throws IOException {
        this.cluster = cluster;
        this.id = id;
        Prerequisites.program("nft");
        Path directory = cluster.directory().resolve("machine-" + id);
        shelf = OwnDisk.mount(directory, "ext4", 600);
        if (!shelf.isMounted()) Prerequisites.missing("root, for loop devices");
        disk = OwnDisk.mount(shelf.root(), "ext4", 500);
        NodeProcess node = cluster.node(id);
        Files.createDirectories(node.directory());
        Files.createSymbolicLink(
                node.dataDir(), Files.createDirectory(disk.root().resolve("data")));
        calls = FaultyDisk.compile(directory, disk.root());
        calls.under(node).environment("FAULT_SUFFIX", "");
    }

    void inject(Fault fault) {
        List<String> hosts =
                cluster.others(id).stream().map(cluster.network()::host).toList();
        String peers = "{ " + String.join(", ", hosts) + " }";
        switch (fault) {
            case STALLED_DEVICE -> freeze(shelf);
            case FROZEN_FILE_SYSTEM -> freeze(disk);
            case SLOW_DISK -> {
                calls.slowSync(800);
                repair = calls::heal;
            }
            case READ_ONLY_DISK -> {
                calls.becomeReadOnly();
                repair = calls::heal;
            }
            case FULL_DISK -> {
                String filler = disk.root().resolve("filler").toString();
                run(List.of("sh", "-c", "fallocate -l 1G $0; cat /dev/zero >>$0; true", filler));
                repair = () -> run(List.of("rm", filler));
            }
            case CUT_FROM_PEERS -> cut(cluster.others(id), ClusterNetwork.Direction.BOTH);
            case CUT_FROM_ONE_PEER -> {
                int controller = cluster.raftLeader();
                cut(
                        cluster.others(id).stream()
                                .filter(peer -> peer != controller)
                                .limit(1)
                                .toList(),
                        ClusterNetwork.Direction.BOTH);
            }
            case CANNOT_SEND -> cut(cluster.others(id), ClusterNetwork.Direction.ONE_WAY);
            case INTERNAL_PORT_BLOCKED ->
                drop(
                        List.of(id),
                        "ip saddr " + peers + " tcp dport "
                                + cluster.node(id).internalAddress().replaceFirst(".*:", ""));
            case LARGE_PACKETS_DROPPED -> dropBothWays(peers, "meta length > 1000");
            case PACKET_LOSS -> dropBothWays(peers, "numgen random mod 100 < 15");
        }
    }

    void repair() {
        repair.run();
        repair = () -> {};
    }

    private void freeze(OwnDisk frozen) {
        assertThat(frozen.isMounted()).isTrue();
        run(List.of("fsfreeze", "-f", frozen.root().toString()));
        repair = () -> run(List.of("fsfreeze", "-u", frozen.root().toString()));
    }

    private void cut(List<Integer> peers, ClusterNetwork.Direction direction) {
        peers.forEach(peer -> cluster.network().cut(id, peer, direction));
        repair = cluster.network()::heal;
    }

    /// At the receivers, because a sender is told of its own drops.
    private void dropBothWays(String peers, String packets) {
        drop(List.of(id), "ip saddr " + peers + " " + packets);
        drop(cluster.others(id), "ip saddr " + cluster.network().host(id) + " " + packets);
    }

    private void drop(List<Integer> receivers, String packets) {
        receivers.forEach(node -> nft(
                node,
                "add table ip f; add chain ip f in { type filter hook input priority 0; }; add rule ip f in " + packets
                        + " drop"));
        repair = () -> cluster.ids().forEach(node -> nft(node, "add table ip f; delete table ip f"));
    }

    private void nft(int node, String rules) {
        run(Stream.concat(cluster.network().inNamespace(node).stream(), Stream.of("nft", rules))
                .toList());
    }

    private static void run(List<String> command) {
        Command.run(Duration.ofSeconds(30), command).expectSuccess();
    }

    @Override
    public void close() {
        repair();
        cluster.node(id).close();
        disk.close();
        shelf.close();
    }
}

package io.chronik.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.load.Produced;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// Each partition has its own directory, and damage to one does not affect the others.
@Order(4) // One of the longest.
class PartitionDirectoryTest extends ClusterTestBase {
    /// Each node leads four of them.
    private static final int PARTITIONS = 12;

    private static final int RECORDS = 600;
    private static final Pattern GIVEN_UP =
            Pattern.compile("is then copied again from the leader.* partition=\\S+-([0-9]+)");

    /// Each test harms a topic of its own.
    @Override
    protected boolean isShared() {
        return true;
    }

    /// What happens to a directory while its node is down.
    private enum Harm {
        LOST {
            @Override
            void doTo(Path directory) {
                TempDirs.delete(directory);
            }
        },
        SEGMENTS_LOST {
            @Override
            void doTo(Path directory) throws IOException {
                for (Path segment : segments(directory)) Files.delete(segment);
            }
        },
        CUT {
            @Override
            void doTo(Path directory) throws IOException {
                for (Path segment : segments(directory)) {
                    try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                        file.truncate(ReplicaFiles.withoutZeros(Files.readAllBytes(segment)).length / 3);
                    }
                }
            }
        };

        abstract void doTo(Path directory) throws IOException;

        private static List<Path> segments(Path directory) throws IOException {
            try (Stream<Path> files = Files.list(directory)) {
                return files.filter(path -> path.toString().endsWith(".log")).toList();
            }
        }
    }

    /// Partitions of one node, each harmed in another way.
    ///
    /// @param said the lines of the node's log from before
    private record Harmed(int node, List<Integer> partitions, int said) {}

    private Harmed choose(String topic, int node, boolean isLeader) {
        List<Integer> partitions = cluster.describe(topic).partitions().stream()
                .filter(partition -> (partition.leader().id() == node) == isLeader)
                .map(TopicPartitionInfo::partition)
                .limit(Harm.values().length)
                .toList();
        assertThat(partitions).hasSameSizeAs(Harm.values());
        return new Harmed(node, partitions, cluster.node(node).logLines().size());
    }

    private void harm(String topic, Harmed harmed) throws IOException {
        int index = 0;
        for (Harm harm : Harm.values()) harm.doTo(directory(topic, harmed, index++));
    }

    private Path directory(String topic, Harmed harmed, int index) {
        return cluster.partitionDirectory(harmed.node, topic, harmed.partitions.get(index));
    }

    @Test
    void whatAFollowerHasLostComesBackFromTheOthers() throws IOException {
        String topic = cluster.createTopic("follower", PARTITIONS, 3);
        Produced produced = new Produced(topic, PARTITIONS).add(cluster, RECORDS);
        Harmed harmed = choose(topic, 2, false);
        cluster.node(harmed.node).terminate();
        harm(topic, harmed);

        cluster.start();
        assertAllComesBack(topic, produced, harmed);
    }

    @Test
    void whatALeaderHasLostComesBackFromTheOthers() throws IOException {
        String topic = cluster.createTopic("leader", PARTITIONS, 3);
        Produced produced = new Produced(topic, PARTITIONS).add(cluster, RECORDS);
        Harmed harmed = choose(topic, cluster.leaderOf(topic, 0), true);
        cluster.node(harmed.node).kill();
        harm(topic, harmed);

        cluster.start();
        assertAllComesBack(topic, produced, harmed);
    }

    /// Nobody who is still in sync is there to take it over while the node is down: whether it has lost something is
    /// known before anybody counts on it.
    @Test
    void whatIsLostWhileAllNodesAreDownComesBackFromTheOthers() throws IOException {
        String topic = cluster.createTopic("all", PARTITIONS, 3);
        Produced produced = new Produced(topic, PARTITIONS).add(cluster, RECORDS);
        Harmed harmed = choose(topic, cluster.leaderOf(topic, 0), true);
        Path highWatermarks = cluster.node(harmed.node).dataDir().resolve("high-watermarks");
        List<String> written = IntStream.range(0, harmed.partitions.size())
                .mapToObj(index -> directory(topic, harmed, index).getFileName() + " " + RECORDS / PARTITIONS)
                .toList();
        ClusterProcess.await("the high watermarks on the leader's disk")
                .until(() -> Files.exists(highWatermarks)
                        && Files.readAllLines(highWatermarks).containsAll(written));
        cluster.ids().forEach(id -> cluster.node(id).kill());
        harm(topic, harmed);

        cluster.start();
        assertAllComesBack(topic, produced, harmed);
    }

    @Test
    void aDirectoryThatVanishesUnderARunningLeaderComesBack() {
        String topic = cluster.createTopic("vanished", PARTITIONS, 3);
        Produced produced = new Produced(topic, PARTITIONS).add(cluster, RECORDS);
        Harmed all = choose(topic, cluster.leaderOf(topic, 0), true);
        Harmed harmed = new Harmed(all.node, all.partitions.subList(0, 1), all.said);
        TempDirs.delete(directory(topic, harmed, 0));

        produced.add(cluster, RECORDS);
        ClusterProcess.await("the replica is given up")
                .until(() -> !givenUp(harmed).isEmpty());
        assertAllComesBack(topic, produced, harmed);
    }

    private void assertAllComesBack(String topic, Produced produced, Harmed harmed) {
        cluster.awaitInSync(topic);
        assertAllIsThereEverywhere(topic, produced);
        assertThat(givenUp(harmed)).isSubsetOf(harmed.partitions);
    }

    /// Whose replicas the node has given up meanwhile.
    private Set<Integer> givenUp(Harmed harmed) {
        return cluster.node(harmed.node).logLines().stream()
                .skip(harmed.said)
                .map(GIVEN_UP::matcher)
                .filter(Matcher::find)
                .map(found -> Integer.valueOf(found.group(1)))
                .collect(Collectors.toSet());
    }

    private void assertAllIsThereEverywhere(String topic, Produced produced) {
        produced.add(cluster, RECORDS);
        cluster.ids().forEach(id -> cluster.node(id).terminate());
        for (int partition = 0; partition < PARTITIONS; partition++) {
            ReplicaFiles.assertIdentical(cluster, topic, partition, List.of(1, 2, 3));
        }
        cluster.start();
        produced.assertAllThere(cluster);
    }

    @Test
    void movingADirectoryAwayAndBack() throws IOException {
        String topic = cluster.createTopic("moved", PARTITIONS, 3);
        Produced produced = new Produced(topic, PARTITIONS).add(cluster, RECORDS);
        Path there = cluster.partitionDirectory(3, topic, 1);
        Path elsewhere = cluster.directory().resolve("elsewhere");
        cluster.node(3).terminate();
        Files.move(there, elsewhere);
        produced.add(cluster, RECORDS);
        Files.move(elsewhere, there);

        cluster.start();
        cluster.awaitInSync(topic);
        produced.add(cluster, RECORDS);
        cluster.ids().forEach(id -> cluster.node(id).terminate());
        ReplicaFiles.assertIdentical(cluster, topic, 1, List.of(1, 2, 3));
        assertThat(elsewhere).doesNotExist();
        cluster.start();
        produced.assertAllThere(cluster);
    }
}

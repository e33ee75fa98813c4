package io.chronik.quorum.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.host.files.FileHarm;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.log.disk.FileDisk;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.TestLane;
import io.chronik.quorum.host.RaftCluster.Member;
import io.chronik.quorum.repair.MetadataCheck;
import io.chronik.quorum.repair.MetadataRefetch;
import io.chronik.quorum.transport.RaftPeers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class DamagedMetadataTest {
    private static final String SEGMENT = ".log";
    private static final String SNAPSHOT = ".checkpoint";
    private static final String VOTE = "quorum-state";

    @TempDir
    Path root;

    @ParameterizedTest
    @EnumSource
    void aVoterThatLostEntriesOrItsVoteWaitsForALeaderAndKeepsItsIdentity(FileHarm harm) throws Exception {
        try (RaftCluster cluster = RaftCluster.listed(root, 3, RaftSettings.Sizes.DEFAULT);
                TestLane timers = new TestLane()) {
            for (String kind : List.of(SEGMENT, VOTE)) {
                // Given
                cluster.awaitEqualDigests();
                Member victim = cluster.leader();
                Path file = last(victim, kind);
                byte[] older = Files.readAllBytes(file);
                cluster.stop(victim.id);
                cluster.restart(victim.id);
                cluster.awaitEqualDigests();
                long acknowledged = cluster.member(victim.id).host.appliedIndex();
                cluster.stop(victim.id);
                assertThat(check(victim)).isEmpty();

                // When
                harm.applyTo(file, older);

                // Then
                assertThat(check(victim)).as(kind).isPresent();
                var others = cluster.members().stream()
                        .map(other -> RaftCluster.settings(other.id).address())
                        .toList();
                MetadataRefetch refetch = new MetadataRefetch(
                        victim.identity,
                        victim.directory,
                        RaftCluster.settings(victim.id).withBootstrap(others, true),
                        () -> new RaftPeers(
                                cluster.wire.channel(RaftCluster.address(victim.id)),
                                RaftCluster.addresses(victim.id),
                                LoadAwareClock.realTime()),
                        timers);
                assertThat(refetch.attempt(_ -> CompletableFuture.failedStage(new DisconnectException())))
                        .isEmpty();
                assertThat(await().until(
                                        () -> refetch.attempt(address -> OlderDiskTest.ask(cluster, address)),
                                        Optional::isPresent))
                        .contains(victim.identity);
                assertThat(check(victim)).isEmpty();
                assertThat(cluster.restart(victim.id).host.recoveredIndex()).isGreaterThanOrEqualTo(acknowledged);
                cluster.awaitEqualDigests();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRunningMemberWritesItsFilesAgain(FileHarm harm) throws Exception {
        try (RaftCluster cluster = RaftCluster.listed(root, 3, RaftSettings.Sizes.DEFAULT)) {
            for (String kind : List.of(SEGMENT, SNAPSHOT, VOTE)) {
                // Given
                cluster.awaitEqualDigests();
                for (Member member : cluster.members()) harm.applyTo(last(member, kind), new byte[0]);
                cluster.awaitEqualDigests();

                // When
                for (Member member : cluster.members()) {
                    member.host.files().verify();
                    await().until(() -> !member.host.files().isDamaged());
                    assertThat(new QuorumStateFile(new FileDisk(), member.directory.quorumState()).rank())
                            .isPositive();
                }
            }

            // Then
            for (Member member : cluster.members()) {
                cluster.stop(member.id);
                assertThat(check(member)).isEmpty();
                cluster.restart(member.id);
            }
            cluster.awaitEqualDigests();
        }
    }

    @Test
    void aLaggingPeerGetsNoDamagedEntryOrSnapshot() throws Exception {
        try (RaftCluster cluster = RaftCluster.listed(root, 1, RaftSettings.Sizes.DEFAULT)) {
            for (String kind : List.of(SEGMENT, SNAPSHOT)) {
                cluster.awaitEqualDigests();
                FileHarm.FLIP_A_BIT.applyTo(last(cluster.leader(), kind), new byte[0]);

                cluster.start(cluster.members().size() + 1, false);

                cluster.awaitEqualDigests();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSingleNodeNeedsOnlyItsSegments(FileHarm harm) throws Exception {
        try (RaftCluster cluster = RaftCluster.listed(root, 1, new RaftSettings.Sizes(5, 16 << 20, 32 << 20))) {
            // Given
            Member node = cluster.leader();
            for (int i = 0; i < 8; i++) node.set("key-" + i, "value").join();
            String digest = cluster.awaitEqualDigests();
            cluster.stop(1);
            Map<Path, byte[]> older = new TreeMap<>();
            for (Path file : files(node)) older.put(file, Files.readAllBytes(file));

            for (Path file : older.keySet()) {
                if (file.toString().endsWith(SEGMENT)) continue;
                // When
                if (Files.exists(file)) harm.applyTo(file, older.get(file));

                // Then
                assertThat(check(node)).as("%s", file).isEmpty();
                cluster.restart(1);
                assertThat(cluster.awaitEqualDigests()).isEqualTo(digest);
                cluster.stop(1);
            }
            Utils.delete(node.directory.log().toFile());
            assertThat(check(node)).isPresent();
            Files.delete(node.directory.progress());
            assertThat(check(node).orElseThrow()).contains("is missing");
        }
    }

    private static Optional<String> check(Member stopped) {
        stopped.directory.identity(stopped.id);
        return new MetadataCheck(stopped.identity, stopped.directory, RaftCluster.settings(stopped.id)).run();
    }

    private static Path last(Member member, String suffix) throws IOException {
        return files(member).stream()
                .filter(file -> file.toString().endsWith(suffix))
                .toList()
                .getLast();
    }

    private static List<Path> files(Member member) throws IOException {
        try (Stream<Path> files = Files.list(member.directory.log())) {
            return files.sorted().toList();
        }
    }
}

package io.chronik.quorum.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.host.config.HostPort;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.RecoveredLog;
import io.chronik.quorum.directory.StaleDiskCheck;
import io.chronik.quorum.directory.StoredMetadata;
import io.chronik.quorum.host.RaftCluster.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A voter whose disk is set back to an earlier state.
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class OlderDiskTest {

    @TempDir
    Path root;

    @Test
    void aDiskThatForgotWhatItAcknowledgedGivesUpItsSeatAndGetsANewOne() throws Exception {
        try (RaftCluster cluster = RaftCluster.of(root, 3)) {
            // Given
            Member voter = setBack(cluster);

            // When
            long forgottenOffsets = StaleDiskCheck.forgottenOffsets(
                    voter.identity,
                    opened(voter),
                    RaftCluster.settings(voter.id),
                    RaftCluster.addresses(voter.id),
                    address -> ask(cluster, address));

            // Then
            assertThat(forgottenOffsets).isPositive();
            NodeIdentity identity = opened(voter).reset();
            assertThat(identity.directoryId()).isNotEqualTo(voter.identity.directoryId());
            Member fresh = cluster.start(voter.id, false);
            await().until(fresh.directory::wasVoter);
            cluster.awaitEqualDigests();
            assertThat(QuorumRequests.describe(cluster.leader()).currentVoters())
                    .anySatisfy(state -> assertThat(state.replicaDirectoryId()).isEqualTo(identity.directoryId()));
        }
    }

    @Test
    void aDiskThatHasAllItHadKeepsItsSeat() {
        try (RaftCluster cluster = RaftCluster.of(root, 3)) {
            // Given
            cluster.awaitEqualDigests();
            Member voter = cluster.followers().getLast();
            cluster.stop(voter.id);

            // When
            long forgottenOffsets = StaleDiskCheck.forgottenOffsets(
                    voter.identity,
                    opened(voter),
                    RaftCluster.settings(voter.id),
                    RaftCluster.addresses(voter.id),
                    address -> ask(cluster, address));

            // Then
            assertThat(forgottenOffsets).isZero();
        }
    }

    @Test
    void whenNobodyCanBeAskedTheNodeStartsAsItIs() throws Exception {
        try (RaftCluster cluster = RaftCluster.of(root, 3)) {
            // Given
            Member voter = setBack(cluster);

            // When
            long forgottenOffsets = StaleDiskCheck.forgottenOffsets(
                    voter.identity,
                    opened(voter),
                    RaftCluster.settings(voter.id),
                    RaftCluster.addresses(voter.id),
                    address -> CompletableFuture.failedFuture(new DisconnectException("refused")));

            // Then
            assertThat(forgottenOffsets).isZero();
        }
    }

    @Test
    void aFollowersResponseDoesNotCountAsFindingTheLeader() {
        try (RaftCluster cluster = RaftCluster.of(root, 3)) {
            cluster.awaitEqualDigests();

            await().until(() -> cluster.members().stream()
                            .map(member ->
                                    ask(cluster, RaftCluster.address(member.id)).join())
                            .filter(StaleDiskCheck::isFromLeader)
                            .count()
                    == 1);
        }
    }

    @Test
    void theLogKnowsItsEndAndTheOtherVoters() {
        try (RaftCluster cluster = RaftCluster.of(root, 3)) {
            // Given
            cluster.awaitEqualDigests();
            Member voter = cluster.followers().getFirst();
            long applied = voter.host.appliedIndex();
            cluster.stop(voter.id);

            // When
            RecoveredLog log = RecoveredLog.read(voter.identity, opened(voter), RaftCluster.settings(voter.id));

            // Then
            assertThat(log.endOffset()).isGreaterThan(applied);
            assertThat(log.otherVoters())
                    .extracting(NodeAddress::address)
                    .hasSize(2)
                    .doesNotContain(RaftCluster.address(voter.id));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 200})
    void aNodeTakesNoSnapshotFromAMajorityThatHasForgottenWhatItCommitted(int forgottenCount) throws Exception {
        try (RaftCluster cluster = RaftCluster.of(root, 3, new RaftSettings.Sizes(20, 16 << 20, 1))) {
            // Given that only node 1 remembers some changes, and the others have replaced their logs by snapshots
            cluster.commit(leader ->
                    leader.propose(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.LONG_ABSENCES)));
            cluster.awaitEqualDigests();
            cluster.stop(2);
            cluster.stop(3);
            cluster.stop(1);
            copy(root.resolve("node-3"), root.resolve("backup"));
            cluster.restart(1);
            cluster.restart(3);
            for (int i = 0; i < forgottenCount; i++) cluster.set("forgotten", "value-" + i);
            cluster.awaitEqualDigests();
            cluster.stop(3);
            Member knowing = cluster.member(1);
            cluster.stop(1);
            delete(root.resolve("node-3"));
            copy(root.resolve("backup"), root.resolve("node-3"));
            for (int id = 2; id <= 3; id++) cluster.restart(id);
            while (cluster.leader().epoch() <= knowing.epoch() + 1) restartTheMajority(cluster);
            for (int i = 0; i < 100; i++) cluster.set("key", "value-" + i);
            cluster.awaitEqualDigests();
            restartTheMajority(cluster);

            // When
            Member returned = cluster.restart(1);

            // Then
            assertThat(returned.takeFatal()).hasMessageContaining("the controller lacks metadata");
            cluster.stop(1);
            assertThat(StoredMetadata.read(returned.directory.log()).image().configOf(ClusterImage.ALL_NODES))
                    .containsKey("forgotten")
                    .doesNotContainKey("key");
        }
    }

    private static void restartTheMajority(RaftCluster cluster) {
        for (int id = 2; id <= 3; id++) cluster.stop(id);
        for (int id = 2; id <= 3; id++) cluster.restart(id);
    }

    /// A follower that has stopped, with the disk it had some entries before.
    private Member setBack(RaftCluster cluster) throws Exception {
        cluster.awaitEqualDigests();
        Member voter = cluster.followers().getLast();
        cluster.stop(voter.id);
        Path disk = root.resolve("node-" + voter.id);
        Path backup = root.resolve("backup");
        copy(disk, backup);
        cluster.restart(voter.id);
        for (int i = 0; i < 20; i++) cluster.set("key-" + i, "value");
        cluster.awaitEqualDigests();
        long end = cluster.member(voter.id).host.appliedIndex() + 1;
        await().until(() -> QuorumRequests.describe(cluster.leader()).currentVoters().stream()
                .anyMatch(state -> state.replicaId() == voter.id && state.logEndOffset() >= end));
        cluster.stop(voter.id);
        delete(disk);
        copy(backup, disk);
        return voter;
    }

    private MetadataDirectory opened(Member voter) {
        MetadataDirectory directory = new MetadataDirectory(root.resolve("node-" + voter.id));
        assertThat(directory.identity(voter.id)).contains(voter.identity);
        return directory;
    }

    static CompletableFuture<DescribeQuorumResponseData> ask(RaftCluster cluster, HostPort address) {
        List<Member> there = cluster.members().stream()
                .filter(member -> RaftCluster.address(member.id).equals(address))
                .toList();
        return there.isEmpty()
                ? CompletableFuture.failedFuture(new DisconnectException("refused"))
                : CompletableFuture.completedFuture(QuorumRequests.quorum(there.getFirst()));
    }

    private static void copy(Path from, Path to) throws Exception {
        try (var files = Files.walk(from)) {
            for (Path file : files.toList())
                Files.copy(file, to.resolve(from.relativize(file).toString()));
        }
    }

    private static void delete(Path directory) throws Exception {
        try (var files = Files.walk(directory)) {
            for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) Files.delete(file);
        }
    }
}

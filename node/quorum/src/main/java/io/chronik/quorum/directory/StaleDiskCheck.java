package io.chronik.quorum.directory;

import io.chronik.host.config.HostPort;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.address.AddressBook;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeQuorumResponseData;

/// Detects that this node's data directory has been rolled back, for instance by restoring a disk snapshot.
///
/// Such a directory has forgotten votes, and entries that a majority depended on. The leader of the metadata quorum
/// remembers each voter's log end offset in the current epoch. If that is beyond the local log, the node gives up
/// its vote: it takes a new directory id, and becomes a voter again like any new node.
///
/// If no leader responds, the node starts unchanged. The check also misses a rollback if the leader has changed
/// since, or if this node bootstrapped the cluster and is configured with no other node.
public final class StaleDiskCheck {
    static final long TIMEOUT_MS = 1_000;

    private StaleDiskCheck() {}

    /// Sends DescribeQuorum to an address. A node that is not the leader responds with an error.
    public interface QuorumQuery {
        CompletionStage<DescribeQuorumResponseData> send(HostPort voter);
    }

    /// How many offsets the local log lacks that this directory had acknowledged, or 0. Call it before
    /// the node joins the quorum. Blocks on the disk, and for up to a second on other nodes.
    public static long forgottenOffsets(
            NodeIdentity identity,
            MetadataDirectory directory,
            RaftSettings settings,
            AddressBook addresses,
            QuorumQuery query) {
        boolean knownAlone = directory.bootstrapped() && settings.bootstrap().isEmpty();
        if (knownAlone || !directory.wasVoter()) return 0;
        RecoveredLog log = RecoveredLog.read(identity, directory, settings);
        List<HostPort> voters = log.otherVoters().stream()
                .flatMap(voter -> addresses.route(voter).stream())
                .toList();
        return Math.max(0, rememberedEnd(identity, voters, query) - log.endOffset());
    }

    /// This directory's log end offset as a leader remembers it, or -1 if no node knows it.
    private static long rememberedEnd(NodeIdentity identity, List<HostPort> voters, QuorumQuery query) {
        List<CompletableFuture<Long>> asked = new ArrayList<>();
        for (HostPort voter : voters) {
            asked.add(query.send(voter)
                    .toCompletableFuture()
                    .thenApply(response -> known(response, identity))
                    .completeOnTimeout(-1L, TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .exceptionally(silent -> -1L));
        }
        return asked.stream().mapToLong(CompletableFuture::join).max().orElse(-1);
    }

    /// Whether the leader of the metadata quorum sent this response.
    public static boolean isFromLeader(DescribeQuorumResponseData response) {
        return ofLeader(response).findAny().isPresent();
    }

    /// The state of the quorum, if the leader sent this response.
    public static Stream<DescribeQuorumResponseData.PartitionData> ofLeader(DescribeQuorumResponseData response) {
        if (response.errorCode() != 0) return Stream.empty();
        return response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.errorCode() == 0);
    }

    /// This directory's log end offset in a leader's response, or -1 for any other response.
    static long known(DescribeQuorumResponseData response, NodeIdentity identity) {
        return ofLeader(response)
                .flatMap(partition -> partition.currentVoters().stream())
                .filter(voter -> voter.replicaId() == identity.nodeId()
                        && voter.replicaDirectoryId().equals(identity.directoryId()))
                .mapToLong(DescribeQuorumResponseData.ReplicaState::logEndOffset)
                .max()
                .orElse(-1);
    }
}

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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

    private static final Logger LOG = LoggerFactory.getLogger(StaleDiskCheck.class);

    private StaleDiskCheck() {}

    /// Sends DescribeQuorum to an address. A node that is not the leader responds with an error.
    public interface QuorumQuery {
        CompletionStage<DescribeQuorumResponseData> send(HostPort voter);
    }

    /// Returns the identity to continue with: `identity`, or a new one if the directory is stale. Call it before
    /// the node joins the quorum. Blocks on the disk, and for up to a second on other nodes.
    public static NodeIdentity check(
            NodeIdentity identity,
            MetadataDirectory directory,
            RaftSettings settings,
            AddressBook addresses,
            QuorumQuery query) {
        boolean knownAlone = directory.bootstrapped() && settings.bootstrap().isEmpty();
        if (knownAlone || !directory.wasVoter()) return identity;
        RecoveredLog log = RecoveredLog.read(identity, directory, settings);
        List<HostPort> voters = log.otherVoters().stream()
                .flatMap(voter -> addresses.route(voter).stream())
                .toList();
        long once = once(identity, voters, query);
        if (once <= log.endOffset()) return identity;
        LOG.atError()
                .addKeyValue("end", log.endOffset())
                .addKeyValue("once", once)
                .log("the data directory is stale, perhaps restored from a backup: it lacks metadata that"
                        + " this node had acknowledged. The node rejoins with a new directory id and copies the"
                        + " missing data from the other nodes");
        return directory.reset();
    }

    /// This directory's log end offset as a leader remembers it, or -1 if no node knows it.
    private static long once(NodeIdentity identity, List<HostPort> voters, QuorumQuery query) {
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

package io.chronik.quorum.repair;

import io.chronik.base.Lane;
import io.chronik.host.config.HostPort;
import io.chronik.host.files.DamagedFiles;
import io.chronik.quorum.AppliedImage;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.StaleDiskCheck;
import io.chronik.quorum.host.RaftHost;
import io.chronik.quorum.transport.RaftPeers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces a damaged metadata log or vote before the node joins the quorum. The node fetches the leader's log into a
/// temporary directory, as an observer under another directory id. It then continues under its own id, so its
/// partitions stay its own. Used by the starting thread, which it blocks.
public final class MetadataRefetch {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataRefetch.class);
    private static final long PAUSE_MS = 200;
    private static final long STALLED_S = 60;
    /// How often the node looks for a silent voter before it gives up its seat.
    private static final int PATIENT_ATTEMPTS = 3_000;

    private final NodeIdentity identity;
    private final MetadataDirectory directory;
    private final RaftSettings settings;
    private final Supplier<RaftPeers> peers;
    private final Lane timers;
    private @Nullable PartitionData first;
    private int attemptsWithMajority;

    /// The leader is looked for at the bootstrap addresses of `settings`.
    public MetadataRefetch(
            NodeIdentity identity,
            MetadataDirectory directory,
            RaftSettings settings,
            Supplier<RaftPeers> peers,
            Lane timers) {
        this.identity = identity;
        this.directory = directory;
        this.settings = settings;
        this.peers = peers;
        this.timers = timers;
    }

    /// Returns the identity to continue with, or nothing after a pause if the attempt must be repeated.
    public Optional<NodeIdentity> attempt(StaleDiskCheck.QuorumQuery query) {
        Optional<NodeIdentity> repaired = findLeader(query).flatMap(this::onReport);
        if (repaired.isEmpty()) Utils.sleep(PAUSE_MS);
        return repaired;
    }

    private Optional<PartitionData> findLeader(StaleDiskCheck.QuorumQuery query) {
        List<CompletableFuture<DescribeQuorumResponseData>> responses = settings.bootstrap().stream()
                .map(address -> query.send(new HostPort(address.getHostString(), address.getPort()))
                        .exceptionally(_ -> new DescribeQuorumResponseData())
                        .toCompletableFuture())
                .toList();
        return responses.stream()
                .map(CompletableFuture::join)
                .flatMap(StaleDiskCheck::ofLeader)
                .max(Comparator.comparingInt(PartitionData::leaderEpoch));
    }

    private Optional<NodeIdentity> onReport(PartitionData report) {
        if (first == null || first.leaderEpoch() != report.leaderEpoch()) first = report;
        LeaderProof proof = LeaderProof.of(identity.nodeId(), first, report);
        boolean mayHaveVoted = directory.wasVoter()
                || report.currentVoters().stream().anyMatch(voter -> voter.replicaId() == identity.nodeId());
        return switch (proof == LeaderProof.MAJORITY && !mayHaveVoted ? LeaderProof.ALL_VOTERS : proof) {
            case NONE -> Optional.empty();
            case MAJORITY -> ++attemptsWithMajority < PATIENT_ATTEMPTS ? Optional.empty() : Optional.of(rejoin());
            case ALL_VOTERS ->
                replaceLog(LeaderProof.leader(report).logEndOffset()) ? Optional.of(identity) : Optional.empty();
        };
    }

    private NodeIdentity rejoin() {
        LOG.atWarn().log("a voter that may hold this node's forgotten vote is down; rejoining with a new directory id");
        return directory.reset();
    }

    private boolean replaceLog(long endOffset) {
        Path temporary = directory.log().resolveSibling("refetch");
        try {
            Utils.delete(temporary.toFile());
            DamagedFiles.createPrivateFolder(temporary);
            MetadataDirectory fetched = new MetadataDirectory(temporary);
            if (!fetch(fetched, endOffset)) return false;
            directory.replaceLogWith(fetched);
            Utils.delete(temporary.toFile());
            LOG.atInfo()
                    .addKeyValue("endOffset", endOffset)
                    .log("repaired the metadata log with the controller's copy");
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot repair the metadata log in " + directory.log() + ": " + e, e);
        }
    }

    private boolean fetch(MetadataDirectory into, long endOffset) {
        NodeIdentity observer = into.join(identity.nodeId(), identity.internalClusterId());
        into.becameVoter(); // A former voter never asks for a seat.
        try (RaftHost host = new RaftHost(
                observer,
                into,
                settings,
                peers.get(),
                timers,
                new AppliedImage(Runnable::run),
                failure -> LOG.atWarn().setCause(failure).log("fetching the metadata log failed; will retry"))) {
            host.start((_, _) -> {});
            long before;
            do {
                before = host.appliedIndex();
                host.applied(endOffset - 1)
                        .copy()
                        .orTimeout(STALLED_S, TimeUnit.SECONDS)
                        .exceptionally(_ -> null)
                        .join();
            } while (host.appliedIndex() > before);
            return host.appliedIndex() >= endOffset - 1;
        }
    }
}

package io.chronik.quorum.repair;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.disk.SystemError;
import io.chronik.log.segment.LogDamaged;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.RaftLogs;
import io.chronik.quorum.directory.RaftProgress;
import io.chronik.quorum.directory.RecoveredLog;
import io.chronik.quorum.directory.UnusableDataDirectory;
import io.chronik.quorum.host.QuorumStateFile;
import io.chronik.quorum.raft.ChronikRaftLog;
import io.chronik.quorum.raft.RaftFileScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.Snapshots;

/// Checks at a start that the metadata log and the vote have everything that this node has acknowledged, and repairs
/// what needs no other node. Blocks on the disk.
public record MetadataCheck(NodeIdentity identity, MetadataDirectory directory, RaftSettings settings) {
    private static final Disk DISK = new FileDisk();

    /// What is lost, for the operator. Empty if the node may take part in the quorum.
    public Optional<String> run() {
        directory.verifyProperties();
        Optional<RaftProgress> recorded = RaftProgress.read(directory.progress(), identity);
        RaftProgress progress = recorded.orElse(RaftProgress.NONE);
        long voteRank = new QuorumStateFile(DISK, directory.quorumState()).rank();
        try {
            requirePermissions();
            Optional<String> loss = checkLog(progress);
            if (loss.isPresent()) return loss;
            boolean mustHaveVote = directory.wasVoter() && !directory.bootstrapped();
            boolean hasVote =
                    voteRank >= progress.voteRank() && (!mustHaveVote || DISK.exists(directory.quorumState()));
            return hasVote ? Optional.empty() : onVoteLost();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot repair the metadata log in " + directory.log() + ": " + e, e);
        }
    }

    /// A file that this user may not read is not damaged, and must not be replaced.
    private void requirePermissions() throws IOException {
        requirePermission(directory.progress());
        for (String name : DISK.list(directory.log())) {
            Path file = directory.log().resolve(name);
            if (!isDerived(file)) requirePermission(file);
        }
    }

    private static void requirePermission(Path file) {
        try {
            DISK.openToRead(file).close();
        } catch (AccessDeniedException e) {
            throw new UnusableDataDirectory("cannot read " + SystemError.describe(e), e);
        } catch (IOException _) {
            // The checks that follow handle a missing or damaged file.
        }
    }

    private boolean isDerived(Path file) {
        String name = file.getFileName().toString();
        return !name.endsWith(".log") && !name.endsWith(Snapshots.SUFFIX) && !file.equals(directory.quorumState());
    }

    private Optional<String> checkLog(RaftProgress progress) throws IOException {
        RaftFileScan scan = RaftFileScan.of(DISK, directory.log());
        OffsetAndEpoch end = scan.end();
        boolean isEmpty = end.offset() == 0 && scan.snapshots().isEmpty();
        // The epoch of the last batch is covered by no CRC and by no later batch.
        boolean hasOtherEpoch = end.offset() == progress.end().offset()
                && end.epoch() != progress.end().epoch();
        boolean isShort = end.compareTo(progress.end()) < 0
                || (end.offset() < progress.end().offset() && scan.hasUnreachableEntries());
        if (isShort || hasOtherEpoch)
            return loss("is damaged: it is intact up to offset " + end.offset() + " of "
                    + progress.end().offset());
        if (isEmpty && directory.wasVoter()) return loss("is missing");
        if (progress.equals(RaftProgress.NONE) && scan.hasUnreachableEntries())
            return loss("is damaged from offset " + end.offset());
        for (Path snapshot : scan.damagedSnapshots()) setAside(snapshot);
        if (opensAt(end)) return Optional.empty();
        for (String name : DISK.list(directory.log())) {
            Path file = directory.log().resolve(name);
            if (isDerived(file)) setAside(file);
        }
        return opensAt(end)
                ? Optional.empty()
                : loss("is damaged: it cannot be recovered up to offset " + end.offset());
    }

    private boolean opensAt(OffsetAndEpoch end) {
        try (ChronikRaftLog log = RaftLogs.open(DISK, directory, settings.sizes())) {
            return log.end().equals(end);
        } catch (LogDamaged damaged) {
            return false;
        }
    }

    /// The only voter can have voted for no other node, and continues after the last epoch in its log.
    private Optional<String> onVoteLost() throws IOException {
        if (!RecoveredLog.read(identity, directory, settings).otherVoters().isEmpty())
            return Optional.of("the vote in " + directory.quorumState() + " is missing, damaged or outdated");
        setAside(directory.quorumState());
        return Optional.empty();
    }

    private Optional<String> loss(String what) {
        return Optional.of("the metadata log " + directory.log() + " " + what);
    }

    private void setAside(Path file) throws IOException {
        directory.damaged().keep(file);
        DISK.delete(file);
    }
}

package io.chronik.quorum.host;

import io.chronik.log.disk.Disk;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.directory.CommitMark;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.RaftProgress;
import io.chronik.quorum.raft.ChronikRaftLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.jspecify.annotations.Nullable;

/// The files of a running member of the quorum. It stores the vote, records the [RaftProgress] and the
/// [CommitMark], and writes them again from memory if they are damaged. Thread-safe.
public final class RaftFiles implements QuorumStateStore {
    private final Disk disk;
    private final MetadataDirectory directory;
    private final NodeIdentity identity;
    private final ChronikRaftLog log;
    private final QuorumStateFile file;
    private final Runnable wakeRaft;

    private RaftProgress progress;
    private volatile @Nullable CommitMark mark;
    private @Nullable ElectionState vote;
    private KRaftVersion version = KRaftVersion.KRAFT_VERSION_1;

    RaftFiles(Disk disk, MetadataDirectory directory, NodeIdentity identity, ChronikRaftLog log, Runnable wakeRaft) {
        this.disk = disk;
        this.directory = directory;
        this.identity = identity;
        this.log = log;
        this.wakeRaft = wakeRaft;
        this.file = new QuorumStateFile(disk, directory.quorumState());
        this.progress = RaftProgress.read(directory.progress(), identity).orElse(RaftProgress.NONE);
        CommitMark.read(directory.progress(), identity)
                .filter(stored -> stored.offset() < log.end().offset())
                .ifPresent(stored -> {
                    mark = stored;
                    log.neverTruncateBelow(stored.leastEnd().offset());
                });
        log.verifyServedSnapshots();
        log.reportEndTo(this::onLogEnd);
    }

    /// Reads all files, and returns their size. The Raft thread then replaces a damaged log. Blocks on the disk.
    public long verify() {
        try {
            disk.createDirectories(directory.log());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + directory.log(), e);
        }
        verifyVoteAndProgress();
        long sizeBytes = log.verify();
        if (log.isDamaged()) wakeRaft.run();
        return sizeBytes;
    }

    /// Never blocks.
    public Optional<CommitMark> mark() {
        return Optional.ofNullable(mark);
    }

    synchronized void onCommitted(CommitMark batch) {
        if (mark().filter(known -> known.offset() >= batch.offset()).isPresent()) return;
        batch.write(disk, directory.progress(), identity);
        mark = batch;
    }

    /// Whether the log is damaged and not replaced yet.
    public boolean isDamaged() {
        return log.isDamaged();
    }

    @Override
    public Optional<ElectionState> readElectionState() {
        return file.readElectionState();
    }

    @Override
    public synchronized void writeElectionState(ElectionState latest, KRaftVersion kraftVersion) {
        RaftProgress next = new RaftProgress(progress.end(), RaftProgress.rankOf(latest));
        if (next.voteRank() < progress.voteRank()) store(next);
        file.writeElectionState(latest, kraftVersion);
        vote = latest;
        version = kraftVersion;
        store(next);
    }

    @Override
    public Path path() {
        return file.path();
    }

    @Override
    public synchronized void clear() {
        vote = null;
        file.clear();
    }

    private synchronized void onLogEnd(OffsetAndEpoch end) {
        if (!end.equals(progress.end())) store(new RaftProgress(end, progress.voteRank()));
    }

    private void store(RaftProgress next) {
        next.write(disk, directory.progress(), identity);
        progress = next;
    }

    private synchronized void verifyVoteAndProgress() {
        if (!RaftProgress.read(directory.progress(), identity).equals(Optional.of(progress))) store(progress);
        if (!CommitMark.read(directory.progress(), identity).equals(mark()))
            mark().ifPresent(known -> known.write(disk, directory.progress(), identity));
        if (vote == null || file.rank() == progress.voteRank()) return;
        directory.damaged().keep(file.path());
        file.writeElectionState(vote, version);
    }
}

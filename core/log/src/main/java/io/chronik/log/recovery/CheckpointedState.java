package io.chronik.log.recovery;

import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.checkpoint.ClosedLog;
import io.chronik.log.checkpoint.LogCheckpoint;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.checkpoint.OffsetCheckpoints.StoredEpochs;
import io.chronik.log.cleaner.CompactionSwap;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.producer.StartSnapshot;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.UnconfirmedEpochs;
import io.chronik.log.sync.JournalGap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What the previous process recorded about a log besides its segments: checkpoints, the producer snapshot and the
/// leader epochs. Any of these can be missing.
final class CheckpointedState {
    private static final Pattern SEGMENT_NAME = Pattern.compile("[0-9]{20}\\.log");

    private final LogFiles files;

    /// The sorted directory listing. Most logs have few of the optional files, and one listing is faster than
    /// probing for each.
    private final Set<String> names;

    /// The log's own checkpoint.
    private final Optional<LogCheckpoint> written;

    /// The state from the last clean shutdown, if it is newer than the log's own checkpoint.
    private final @Nullable ClosedLog closed;

    private Optional<ProducerSnapshot.Stored> storedProducers;
    private final Optional<ProducerSnapshot> producersAtStart;
    private final Optional<StoredEpochs> storedEpochs;

    private CheckpointedState(LogFiles files, Set<String> names, Optional<ClosedLog> ofCleanStop) {
        this.files = files;
        this.names = names;
        boolean mayBeThere = names.contains(LogCheckpoint.FILE) || names.contains(LogCheckpoint.UNSYNCED_FILE);
        this.written =
                mayBeThere ? ifReadable(() -> LogCheckpoint.read(files.disk(), files.directory())) : Optional.empty();
        long writtenPoint = written.map(LogCheckpoint::recoveryPoint).orElse(-1L);
        this.closed = ofCleanStop
                .filter(log -> log.checkpoint().recoveryPoint() > writtenPoint)
                .orElse(null);
        // A clean shutdown's state is newer than these two files.
        this.storedProducers = closed == null
                ? ifPresent(ProducerSnapshot.FILE, () -> ProducerSnapshot.read(files.disk(), files.directory()))
                : Optional.empty();
        this.storedEpochs = closed == null
                ? ifPresent(OffsetCheckpoints.LEADER_EPOCHS, OffsetCheckpoints.of(files)::readEpochs)
                : Optional.empty();
        this.producersAtStart = ifPresent(StartSnapshot.FILE, new StartSnapshot(files)::read);
    }

    /// Empty if the log does not exist yet. First completes a compaction swap that was committed before a crash.
    static Optional<CheckpointedState> of(LogFiles files, Optional<ClosedLog> ofCleanStop) throws IOException {
        PartitionDirectory directory = files.directory();

        Set<String> names = new LinkedHashSet<>(directory.list());
        if (names.isEmpty() && ofCleanStop.isEmpty()) return Optional.empty();
        if (names.contains(CompactionSwap.FILE) && finishSwap(files)) names = new LinkedHashSet<>(directory.list());
        return Optional.of(new CheckpointedState(files, names, ofCleanStop));
    }

    private static boolean finishSwap(LogFiles files) throws IOException {
        Optional<CompactionSwap> swap = CompactionSwap.decided(files.disk(), files.directory());
        if (swap.isEmpty()) return false;
        swap.get().apply(files.disk(), files.directory());
        swap.get().finish(files, LogCheckpoint.read(files.disk(), files.directory()), Optional.empty());
        return true;
    }

    /// The newest checkpoint, which recovery trusts.
    Optional<LogCheckpoint> checkpoint() {
        return closed == null ? written : Optional.of(closed.checkpoint());
    }

    /// The recovery point of the log's own checkpoint, or -1 if it has none.
    long writtenPoint() {
        return written.map(LogCheckpoint::recoveryPoint).orElse(-1L);
    }

    /// How far the log has once reached, by the files that remain if its segments and its checkpoint are lost.
    long lastSeenEndOffset() {
        return Math.max(
                storedEpochs.map(StoredEpochs::endOffset).orElse(0L),
                storedProducers.map(stored -> stored.snapshot().offset()).orElse(0L));
    }

    /// True even if the file is corrupt.
    boolean hasCheckpointFile() {
        return names.contains(LogCheckpoint.FILE);
    }

    boolean hasUnconfirmedEpochs() {
        return names.contains(UnconfirmedEpochs.FILE);
    }

    boolean wasCompacted() throws IOException {
        return hasCleanerFiles() && !cleaner(Long.MAX_VALUE).rulesOutGaps();
    }

    private boolean hasCleanerFiles() {
        return names.contains(OffsetCheckpoints.CLEAN_END) || names.contains(OffsetCheckpoints.CLEANER_STATE);
    }

    CleanerState cleaner(long endOffset) throws IOException {
        if (!hasCleanerFiles()) return CleanerState.NONE;
        return OffsetCheckpoints.of(files).readCleaner().orElseGet(() -> CleanerState.unknownBelow(endOffset));
    }

    /// The sorted base offsets of the segment files. Also deletes the leftovers of interrupted writes and
    /// compactions.
    List<Long> segmentBases() throws IOException {
        List<Long> bases = new ArrayList<>();
        for (String name : names) {
            if (name.endsWith(".tmp") || CompactionSwap.isLeftOver(name)) {
                files.disk().delete(files.directory().file(name));
            } else if (SEGMENT_NAME.matcher(name).matches()) {
                bases.add(Long.parseLong(name.substring(0, 20)));
            }
        }
        return bases;
    }

    /// The log start offset. It is never taken from the segment files, or losing one would raise it.
    LogStart start() throws IOException {
        LogStart noted = new LogStart(
                Math.max(0, checkpoint().map(LogCheckpoint::startOffset).orElse(0L)), 0);
        return names.contains(OffsetCheckpoints.START_OFFSET)
                ? OffsetCheckpoints.of(files).readStart().map(noted::max).orElse(noted)
                : noted;
    }

    /// What a damaged commit journal has shown to be durable.
    JournalGap journalGap() throws IOException {
        return names.contains(JournalGap.FILE)
                ? JournalGap.read(files.disk(), files.directory().path())
                : JournalGap.NONE;
    }

    Optional<ProducerSnapshot> producers() {
        if (closed != null) return Optional.of(closed.producers());
        return storedProducers.map(ProducerSnapshot.Stored::snapshot);
    }

    Optional<ProducerSnapshot> producersAtStart() {
        return producersAtStart;
    }

    /// The leader epochs that are known without reading a batch.
    Optional<StoredEpochs> epochs() {
        if (closed != null)
            return Optional.of(
                    new StoredEpochs(closed.epochs(), closed.checkpoint().recoveryPoint()));
        if (written.isEmpty()) return storedEpochs;
        return storedEpochs
                .filter(stored -> written.get().isCoveredBy(stored.history()))
                .map(stored -> new StoredEpochs(stored.history(), Math.max(stored.endOffset(), writtenPoint())));
    }

    /// Durably deletes the files that describe offsets from `endOffset` on, which the log has lost. Other records get
    /// those offsets, and the next recovery would apply the files to them.
    void forgetFrom(long endOffset) throws IOException {
        List<String> stale = new ArrayList<>();
        if (storedProducers
                .filter(stored -> stored.snapshot().offset() > endOffset)
                .isPresent()) stale.add(ProducerSnapshot.FILE);
        if (producersAtStart.filter(stored -> stored.offset() > endOffset).isPresent()) stale.add(StartSnapshot.FILE);
        if (storedEpochs.filter(stored -> stored.endOffset() > endOffset).isPresent())
            stale.add(OffsetCheckpoints.LEADER_EPOCHS);
        for (String name : stale) files.disk().delete(files.directory().file(name));
        if (!stale.isEmpty()) files.directory().sync();
    }

    /// Durably deletes a producer snapshot from another history than `epochs`, and returns whether there was one.
    boolean forgetProducersUnlessOf(LeaderEpochHistory epochs) throws IOException {
        if (storedProducers.isEmpty() || storedProducers.get().belongsTo(epochs)) return false;
        storedProducers = Optional.empty();
        files.disk().delete(files.directory().file(ProducerSnapshot.FILE));
        files.directory().sync();
        return true;
    }

    private <T> Optional<T> ifPresent(String name, Read<T> read) {
        return names.contains(name) ? ifReadable(read) : Optional.empty();
    }

    private interface Read<T> {
        Optional<T> run() throws IOException;
    }

    /// A bad sector in a file that can be rebuilt must not keep the log closed.
    private static <T> Optional<T> ifReadable(Read<T> read) {
        try {
            return read.run();
        } catch (IOException rebuilt) {
            return Optional.empty();
        }
    }
}

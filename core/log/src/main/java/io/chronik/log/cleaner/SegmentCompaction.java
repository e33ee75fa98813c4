package io.chronik.log.cleaner;

import io.chronik.base.Cap;
import io.chronik.base.Invariant;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.checkpoint.CleanerState.FirstExpiry;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.disk.DiskFull;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.disk.SystemError;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.Segment.Metadata;
import io.chronik.log.space.Writer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The background part of a compaction. The [KeyScan] finds the replaced records. Then the source segments that change
/// or are merged are copied into new files (`<base>.log.cleaned`), which are fsynced.
///
/// A step ends when it has written about a segment, and its outputs replace their sources before the next begins. The
/// steps go from the oldest segment to the newest, so a tombstone never goes before the values that it deletes, and the
/// log is valid after each.
///
/// Each batch passes the [CompactionCheck] before it is written. A violation ends the compaction without a result.
///
/// It reads only sealed segments and writes only new files, so it needs no locks, and neither a failure nor a crash
/// affects the log. Memory is bounded: if there are too many keys, the scan stops early, the batches from
/// there on stay as they are, and the next compaction continues with them. The background thread and the log's lane
/// take turns in using it.
public final class SegmentCompaction implements Compaction {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentCompaction.class);

    /// Each step costs several fsyncs on the log's lane.
    private static final Cap MIN_STEP_BYTES = Cap.of("log.compaction-step-bytes", 2 << 20, 1);

    /// Each also writes a checkpoint that lists all segments, so a large log takes longer steps where there is room.
    private static final int STEPS_PER_LOG = 256;

    private final LogFiles files;
    private final LogView log;
    private final List<Segment> sources;
    private final CompactionPolicy policy;
    private final LogHistory history;
    private final CleanerState first;
    private final int maxKeys;
    private final KeyLists lists;
    private final List<Metadata> outputs = new ArrayList<>();
    private final List<KeyLists.Listed> newLists = new ArrayList<>();

    private long cleanEndOffset;
    private boolean merges = true;
    private BooleanSupplier isUrgent = () -> false;
    private @Nullable Pass pass;

    /// The sources of the current step are [firstIndex, endIndex).
    private int firstIndex;

    private int endIndex;
    /// The log's state when the current step began.
    private CleanerState before;

    private long writtenBytes;
    private volatile boolean isStopped;
    private volatile boolean hasNextStep;

    /// Publishes the results from the background thread to the log's lane.
    private volatile @Nullable CleanerState after;

    private volatile Invariant.@Nullable Violation violation;
    private volatile @Nullable Failure failure;

    /// Returns what replaces a batch.
    interface BatchFilter {
        ByteBuffer apply(ByteBuffer batch) throws IOException;
    }

    /// @param neededBytes the room that it would have needed, or 0 if the disk was not full
    public record Failure(String cause, long neededBytes) {}

    /// What lasts from the scan to the last step.
    private record Pass(
            SourceReader reader,
            KeyScan keys,
            TransactionSweep transactions,
            CompactionFilter filter,
            BatchFilter batches,
            CompactionCheck check,
            Deque<List<Segment>> groups) {}

    /// `sources` are the first segments of `log`. The output keeps the headers that rebuild `history`.
    public SegmentCompaction(
            LogFiles files,
            KeyLists lists,
            LogView log,
            List<Segment> sources,
            CompactionPolicy policy,
            LogHistory history,
            int maxKeys,
            CleanerState before) {
        this.files = files;
        this.lists = lists;
        this.log = log;
        this.sources = List.copyOf(sources);
        this.policy = policy;
        this.history = history;
        this.first = before;
        this.before = before;
        this.maxKeys = maxKeys;
        this.cleanEndOffset = sources.getLast().nextOffset();
    }

    /// The segments that the current step replaces, without those that retention has deleted.
    public List<Segment> sources() {
        return withoutDeleted(sources.subList(firstIndex, endIndex));
    }

    /// The [#sources], with all later segments whose keys have decided what goes. The log must still have them.
    public List<Segment> reliedOn() {
        return withoutDeleted(mapped().subList(firstIndex, mapped().size()));
    }

    private static List<Segment> withoutDeleted(List<Segment> segments) {
        return segments.stream().dropWhile(Segment::isDeleted).toList();
    }

    private List<Segment> mapped() {
        return sources.stream().filter(source -> !isLeftOut(source)).toList();
    }

    private boolean isLeftOut(Segment source) {
        return source.baseOffset() >= cleanEndOffset
                && cleanEndOffset < sources.getLast().nextOffset();
    }

    /// The swap that replaces the sources. Empty if the step failed or has not run, or if the log no longer has
    /// the state that it began with, or if retention has deleted all sources, or a part of those of one output.
    public Optional<CompactionSwap> result(CleanerState now) {
        CleanerState next = after;
        if (next == null || !now.equals(before)) return Optional.empty();
        List<Long> bases = sources().stream().map(Segment::baseOffset).toList();
        if (bases.isEmpty()) return Optional.empty();
        List<Metadata> left = outputs.stream()
                .dropWhile(output -> output.baseOffset() != bases.getFirst())
                .toList();
        if (left.isEmpty()) return Optional.empty();
        return Optional.of(new CompactionSwap(bases, left, sources().getLast().nextOffset(), next));
    }

    /// The step's result is in the log. Returns whether another step follows.
    public boolean onApplied() {
        before = Objects.requireNonNull(after);
        newLists.forEach(lists::add);
        hasNextStep = !isStopped && !Objects.requireNonNull(pass).groups.isEmpty();
        return hasNextStep;
    }

    /// The outputs of the current step have replaced their sources, or are deleted.
    public void releaseRoom() {
        files.space().onCompacting(-writtenBytes);
        writtenBytes = 0;
    }

    /// The invariant that has ended this compaction.
    public Optional<Invariant.Violation> violation() {
        return Optional.ofNullable(violation);
    }

    /// Any other reason for which it has ended.
    public Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }

    public int segmentCount() {
        return endIndex;
    }

    /// The time at which it was prepared.
    public long preparedMs() {
        return policy.nowMs();
    }

    /// Whether there were more expired tombstones than one compaction can remove.
    public boolean hasLeftExpired() {
        return pass != null && pass.keys.hasLeftExpired();
    }

    /// Whether it has removed a tombstone or a marker.
    public boolean hasPurged() {
        return pass != null && pass.filter.purgedEndOffset() > 0;
    }

    /// Whether the log has deleted the first source of the current step.
    public boolean isOvertaken() {
        return sources.get(firstIndex).isDeleted();
    }

    /// Gives each source its own output, so that retention cannot spoil the result. Call it before it runs.
    public void mergeNothing() {
        merges = false;
    }

    @Override
    public boolean hasNextStep() {
        return hasNextStep;
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    @Override
    public void abandon() {
        releaseRoom();
    }

    @Override
    public long sourceBytes() {
        return sizeOf(sources);
    }

    private static long sizeOf(List<Segment> segments) {
        return segments.stream().mapToLong(Segment::sizeBytes).sum();
    }

    @Override
    public boolean isPartial() {
        return after != null && cleanEndOffset < sources.getLast().nextOffset();
    }

    @Override
    public void run(BooleanSupplier urgency) {
        isUrgent = urgency;
        runWith(UnaryOperator.identity());
    }

    /// Whatever `aroundFilter` makes of the filter's output is checked in the same way.
    void runWith(UnaryOperator<BatchFilter> aroundFilter) {
        hasNextStep = false;
        after = null;
        outputs.clear();
        newLists.clear();
        firstIndex = endIndex;
        try {
            if (pass == null) pass = scan(aroundFilter);
            do copy(pass, pass.groups.removeFirst());
            while (!pass.groups.isEmpty() && mayAlsoCopy(pass.groups.getFirst()));
            after = stateAfterStep(pass);
        } catch (Invariant.Violation e) {
            violation = e;
        } catch (IOException | RuntimeException e) {
            if (failure == null) failure = new Failure(SystemError.describe(e), 0);
            LOG.atWarn()
                    .addKeyValue("directory", files.directory().path())
                    .setCause(e)
                    .log("compaction failed");
        }
    }

    /// Deletes the output files that no swap has taken or will take.
    public void discard() {
        try {
            deleteOutputs();
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("directory", files.directory().path())
                    .setCause(e)
                    .log("could not delete the output of a discarded compaction");
        }
        releaseRoom();
    }

    public void deleteOutputs() throws IOException {
        for (Segment source : sources.subList(firstIndex, endIndex))
            CompactionSwap.deleteCleaned(files, source.baseOffset());
    }

    private Pass scan(UnaryOperator<BatchFilter> aroundFilter) throws IOException {
        SourceReader reader = new SourceReader(files, log, isUrgent);
        long offsets = sources.getLast().nextOffset() - sources.getFirst().baseOffset();
        KeyScan keys =
                new KeyScan(reader, sources, lists, policy, KeyBudget.keys(maxKeys, offsets, KeyBudget::freeHeapBytes));
        keys.run(policy.nowMs() >= first.firstExpiry().horizonMs());
        cleanEndOffset = keys.endOffset();
        var keptHeaders = new KeptHeaders(history);
        var transactions = new TransactionSweep(log);
        var filter = new CompactionFilter(keys, transactions, keptHeaders, policy, first.level());
        return new Pass(
                reader,
                keys,
                transactions,
                filter,
                aroundFilter.apply(batch -> isMapped(batch) ? filter.apply(batch) : batch),
                new CompactionCheck(keys, new TransactionSweep(log), keptHeaders, policy, cleanEndOffset),
                new ArrayDeque<>(SegmentGroups.of(mapped(), merges ? maxMergedBytes() : 0)));
    }

    private long maxMergedBytes() {
        return Math.min(segmentBytes(), files.space().roomBytes(Writer.COMPACTION) / 2);
    }

    private long segmentBytes() {
        return Math.min(
                policy.settings().segment().bytes(), files.space().limits().maxSegmentBytes());
    }

    private boolean mayAlsoCopy(List<Segment> group) {
        if (writtenBytes == 0) return true;
        boolean isLong = writtenBytes >= Math.max(segmentBytes(), log.sizeBytes() / STEPS_PER_LOG)
                && MIN_STEP_BYTES.isReachedBy(writtenBytes);
        return !isLong && files.space().roomBytes(Writer.CACHE) >= sizeOf(group);
    }

    private void copy(Pass current, List<Segment> group) throws IOException {
        endIndex += group.size();
        Segment source = group.getFirst();
        if (group.size() == 1 && current.keys.leavesAlone(source)) {
            // The swap would put the remains of an earlier attempt in the segment's place.
            CompactionSwap.deleteCleaned(files, source.baseOffset());
            outputs.add(source.metadata());
            return;
        }
        try (KeyLists.Draft keys = lists.draft(group)) {
            if (group.getLast().nextOffset() > cleanEndOffset) keys.giveUp();
            outputs.add(rewrite(current, group, keys));
            keys.finish(outputs.getLast()).ifPresent(newLists::add);
        }
    }

    private Metadata rewrite(Pass current, List<Segment> group, KeyLists.Draft keys) throws IOException {
        long endOffset = group.getLast().nextOffset();
        current.filter.beginOutput(endOffset - 1, keys);
        Consumer<Segment> onEntered = source -> {
            current.filter.enter(source);
            current.check.enter(source, endOffset);
        };
        BatchFilter checked = batch -> {
            keys.onBatch(batch);
            ByteBuffer left = current.batches.apply(batch);
            current.check.check(batch, left);
            return left;
        };
        GroupRewrite rewrite = new GroupRewrite(current.reader, group, onEntered, checked);
        long earlierBytes = writtenBytes;
        try {
            return rewrite.run(policy.settings(), this::takeRoom);
        } catch (IOException e) {
            if (LogFailure.of("compaction", e).diskFull())
                failure = new Failure(SystemError.describe(e), 1 + rewrite.expectedBytes(writtenBytes - earlierBytes));
            throw e;
        }
    }

    private void takeRoom(int bytes) throws DiskFull {
        writtenBytes += bytes;
        files.space().onCompacting(bytes);
        files.space().take(Writer.COMPACTION, bytes);
    }

    /// Until the last step, the log is compacted only below the end of this one, by keys from further on.
    private CleanerState stateAfterStep(Pass current) {
        long endOffset = Math.min(cleanEndOffset, sources.get(endIndex - 1).nextOffset());
        CompactionLevel was = before.level();
        long dedupedEndOffset = Math.max(was.dedupedEndOffset(), endOffset);
        long usedEndOffset =
                Math.max(dedupedEndOffset, current.transactions.hasUnended() ? log.endOffset() : cleanEndOffset);
        CompactionLevel level = new CompactionLevel(
                Math.max(was.purgedEndOffset(), current.filter.purgedEndOffset()),
                dedupedEndOffset,
                Math.max(was.usedEndOffset(), usedEndOffset));
        current.check.checkLevel(level);
        FirstExpiry expiry = current.filter.firstExpiry();
        if (!current.groups.isEmpty() && first.firstExpiry().horizonMs() < expiry.horizonMs())
            expiry = first.firstExpiry();
        return new CleanerState(Math.max(before.cleanEndOffset(), endOffset), level, expiry, before.checkedEpoch());
    }

    /// The older values of a key that was not mapped are still in the log, so its tombstone must not begin to expire.
    private boolean isMapped(ByteBuffer batch) {
        return BatchHeader.baseOffset(batch, 0) < cleanEndOffset;
    }
}

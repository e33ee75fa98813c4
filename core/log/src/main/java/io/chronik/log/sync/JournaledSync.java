package io.chronik.log.sync;

import io.chronik.log.config.SyncRoute;
import io.chronik.log.disk.DiskPacer;
import io.chronik.log.file.Tail;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Sends small group commits to the [CommitJournal], and everything else to a strategy that fsyncs the segment
/// files.
public final class JournaledSync implements SyncStrategy {
    /// The journal is created only after this many small group commits, so an idle node never creates it.
    public static final int ROUNDS_BEFORE = 256;

    /// A group commit counts once more for each so many logs.
    private static final int LOGS_PER_ROUND = 16;

    /// The duration of a larger write says more about its size than about the disk's latency.
    private static final int TIMED_BYTES = 128 << 10;

    private final CommitJournal journal;
    private final SyncStrategy files;
    private final JournalPolicy policy = new JournalPolicy();
    private final OverlapPolicy overlap = new OverlapPolicy();
    private final CommitRoute route = new CommitRoute();
    private final RouteSetting setting;
    private final DiskPacer pacer;
    private final LongSupplier clockNs;
    private int wanted;

    public JournaledSync(
            CommitJournal journal, SyncStrategy files, RouteSetting setting, DiskPacer pacer, LongSupplier clockNs) {
        this.setting = setting;
        this.pacer = pacer;
        this.clockNs = clockNs;
        this.journal = journal;
        this.files = files;
    }

    @Override
    public int overlap() {
        if (!journal.canOverlap()) return 1;
        return setting.is(SyncRoute.OVERLAPPED) ? OverlapPolicy.MAX_WRITES : overlap.writes();
    }

    @Override
    public long gatherNs() {
        return route.gatherNs();
    }

    @Override
    public Optional<Write> begin(List<SyncTask> asked) throws IOException {
        if (overlap() == 1) return Optional.empty();
        List<SyncTask> tasks = withBytes(asked);
        if (tasks.isEmpty()) return Optional.of(() -> {});
        long bytes = SyncTask.bytesOf(tasks);
        if (route.bypassesJournal(tasks.size(), bytes)) return Optional.empty();
        Optional<Write> begun = journal.begin(tasks);
        if (begun.isPresent()) setting.onTaken(SyncRoute.OVERLAPPED);
        return begun.map(write -> () -> {
            long beginNs = clockNs.getAsLong();
            write.run();
            onWritten(tasks.size(), bytes, true, beginNs);
        });
    }

    @Override
    public void sync(List<SyncTask> asked) throws IOException {
        List<SyncTask> tasks = withBytes(asked);
        if (tasks.isEmpty()) return;
        long bytes = SyncTask.bytesOf(tasks);
        long beginNs = clockNs.getAsLong();
        List<SyncTask> others = isForJournal(tasks, bytes) ? journal.sync(tasks) : tasks;
        if (others.isEmpty()) setting.onTaken(SyncRoute.JOURNAL);
        else files.sync(others);
        onWritten(tasks.size(), bytes, others.isEmpty(), beginNs);
    }

    /// A log that was appended to while its last task was being taken asks again, but that task covered it.
    static List<SyncTask> withBytes(List<SyncTask> asked) {
        List<SyncTask> tasks = new ArrayList<>(asked.size());
        for (SyncTask task : asked) if (task.bytes() > 0) tasks.add(task);
        return tasks;
    }

    private void onWritten(int logs, long bytes, boolean isJournaled, long beginNs) {
        long nowNs = clockNs.getAsLong();
        pacer.onCommit(bytes, isJournaled, nowNs - beginNs, nowNs);
        if (!setting.isAdaptive()) return; // Without measurements, neither policy changes anything.
        if (isJournaled && bytes <= TIMED_BYTES) overlap.onWritten(nowNs - beginNs);
        route.onCommit(logs, bytes, isJournaled, nowNs - beginNs, nowNs);
    }

    private boolean isForJournal(List<SyncTask> tasks, long bytes) {
        if (!setting.isAdaptive()) return isFixedToJournal();
        if (route.prefersJournal()) return journal.isReady();
        if (!policy.isSmall(tasks.size(), bytes, isDirect(tasks.getFirst()))) return false;
        if (route.bypassesJournal(tasks.size(), bytes)) return false;
        wanted = Math.min(wanted + 1 + tasks.size() / LOGS_PER_ROUND, ROUNDS_BEFORE);
        return wanted == ROUNDS_BEFORE && journal.isReady();
    }

    /// A journal that cannot be created says so itself.
    private boolean isFixedToJournal() {
        if (setting.is(SyncRoute.SEGMENTS) || setting.is(SyncRoute.SYNCFS) || !journal.isReady()) return false;
        if (!journal.canOverlap())
            setting.onImpossible(SyncRoute.OVERLAPPED, "direct I/O and metadata version 8", SyncRoute.JOURNAL);
        return true;
    }

    private static boolean isDirect(SyncTask task) {
        Tail tail = task.tail();
        return tail != null && tail.isWrittenDirectly();
    }

    @Override
    public void close() {
        journal.close();
        files.close();
    }
}

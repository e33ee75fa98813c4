package io.chronik.log;

import io.chronik.log.SimulatedLog.Asked;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.config.TailOptions;
import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.DiskPacer;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.TailLimits;
import io.chronik.log.file.Tails;
import io.chronik.log.sync.AdaptiveSync;
import io.chronik.log.sync.CommitJournal;
import io.chronik.log.sync.JournaledSync;
import io.chronik.log.sync.ParallelSync;
import io.chronik.log.sync.RandomRoutes;
import io.chronik.log.sync.RouteSetting;
import io.chronik.log.sync.SimulatedSyncer;
import io.chronik.log.sync.SyncCoverage;
import io.chronik.log.sync.SyncCoverage.Case;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Some logs of one directory under one seed: appends, slow readers, syncs of every kind, rolls, retention,
/// truncations, deletions, full disks, failed syncs, kills, power cuts (also while a start recovers), on a
/// [SimulatedDisk], compared with a model after every restart.
///
/// From [#FIRST_OVERLAPPING_SEED] on, the disk is slow: group commits overlap and change their route, their writes stay
/// in progress across other steps, and crashes tear the journal's writes.
///
/// More seeds: `java -cp … io.chronik.log.CrashSimulation FIRST_SEED COUNT`.
final class CrashSimulation {
    static final long FIRST_OVERLAPPING_SEED = 1_000_000;

    private static final Path DATA = Path.of("/data");
    private static final Path JOURNAL = DATA.resolve(CommitJournal.FILE);
    private static final int STEPS = 150;
    private static final int MAX_LOGS = 4;

    /// More than the largest group commit of all logs.
    private static final int ROUND_BYTES = 16 << 10;

    private final long seed;
    private final Random random;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs;
    private final LogSettings settings;
    private final List<SimulatedLog> all = new ArrayList<>();
    private final JournalThread journalThread = new JournalThread();
    private final SimulatedReaders readers;
    private final int journalHalfBytes;

    /// How often a step is followed by a read. Readers that are behind keep a log from using direct I/O.
    private final int readPercent;

    /// How often a group commit is of the whole file system, or of the commit journal.
    private final int togetherPercent;

    private final int journaledPercent;

    /// How many of the crashes that the dice would have do not happen. Without a long life of one process the
    /// halves of the journal are not written again and again.
    private final int calmPercent;

    private final boolean overlaps;
    private final SyncCoverage coverage;
    /// Null if the routes change at random.
    private final @Nullable RouteSetting route;

    /// How often a step is followed by the end of a write.
    private final int finishPercent;

    /// Idle unless the seed `overlaps`.
    private SimulatedSyncer syncer;

    /// How often the journal has waited for writes in progress.
    private int waitCount;

    private long nowMs = 10_000;

    private interface Action {
        void run() throws IOException;
    }

    /// Syncs files when the simulation says so, or when the journal waits for it.
    private final class JournalThread implements BackgroundExecutor {
        @Nullable
        Runnable pending;

        /// That the journal may have been given since then.
        int bytesSince;

        private final List<Runnable> delayed = new ArrayList<>();

        @Override
        public void execute(Runnable task) {
            pending = task;
            bytesSince = 0;
        }

        @Override
        public void after(long delayMs, Runnable task) {
            delayed.add(task);
        }

        @Override
        public void awaitWhile(Object monitor, BooleanSupplier isBusy) {
            if (isBusy.getAsBoolean() && syncer.isWriting()) waitCount++;
            try {
                while (isBusy.getAsBoolean()) runAnotherThread();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void runAnotherThread() throws IOException {
            check(syncer.isWriting() || pending != null, "the journal waits forever");
            if (!syncer.isCommitting() && random.nextInt(4) == 0) {
                coverage.add(Case.COMMIT_DURING_A_WAIT);
                sync(List.of());
            } else if (syncer.isWriting() && (pending == null || random.nextBoolean())) syncer.finishAWrite();
            else runPending();
        }

        void runPending() {
            Runnable task = pending;
            pending = null;
            if (task != null) task.run();
        }

        void runDelayed() {
            List<Runnable> due = List.copyOf(delayed);
            delayed.clear();
            due.forEach(Runnable::run);
        }

        void kill() {
            pending = null;
            delayed.clear();
        }

        @Override
        public void close() {}
    }

    private CrashSimulation(long seed, SyncCoverage coverage, @Nullable RouteSetting route) {
        this.route = route;
        this.overlaps = seed >= FIRST_OVERLAPPING_SEED;
        this.coverage = coverage;
        this.seed = seed;
        this.random = new Random(seed);
        this.settings = TestSettings.segmentBytes(7000 + random.nextInt(8000));
        this.journalHalfBytes = ROUND_BYTES * (2 + random.nextInt(4));
        LogStoreOptions d = LogStoreOptions.defaults();
        this.logs = new TestLogs(disk, DATA)
                .with(journalThread)
                .with(tailLimits())
                .with(new LogStoreOptions(
                        2,
                        300,
                        Long.MAX_VALUE / 4,
                        1000,
                        1,
                        1,
                        300 + random.nextInt(5000),
                        d.quarantineMs(),
                        d.idleFileMs(),
                        journalHalfBytes,
                        d.compactionKeys(),
                        TailOptions.NONE));
        this.togetherPercent = random.nextInt(3) * 30;
        this.journaledPercent = random.nextInt(4) * 30;
        this.calmPercent = random.nextInt(3) * 49;
        this.readPercent = random.nextInt(3) * 15;
        this.readers = new SimulatedReaders(disk, random);
        this.finishPercent = overlaps ? 5 + random.nextInt(3) * 15 : 0;
        this.syncer = newSyncer();
        disk.createDirectories(DATA.resolve("partitions"));
    }

    /// A fourth of the seeds has no tails. Of the others, some have too little memory for all logs, and some have no
    /// direct I/O.
    private TailLimits tailLimits() {
        if (seed % 4 == 3) return TailLimits.NONE;
        int block = SimulatedDirectWrites.SECTOR_BYTES;
        int piece = block << random.nextInt(3);
        return new TailLimits(
                piece * (4 + random.nextInt(40)) + random.nextInt(piece),
                1 + random.nextInt(2 * MAX_LOGS),
                random.nextInt(8) > 0,
                block,
                piece,
                block << random.nextInt(5),
                1 + random.nextInt(4),
                0,
                0);
    }

    private SimulatedSyncer newSyncer() {
        if (route != null) {
            var files = new AdaptiveSync(disk, DATA, new ParallelSync(1, Thread::new), route);
            var strategy = new JournaledSync(logs.journal(), files, route, DiskPacer.none(), () -> 0);
            return new SimulatedSyncer(disk, strategy, random, coverage);
        }
        return new SimulatedSyncer(
                disk, new RandomRoutes(logs.journal(), this::syncFiles, random, coverage), random, coverage);
    }

    static void run(long seed) {
        run(seed, new SyncCoverage());
    }

    static void run(long seed, SyncCoverage coverage) {
        new CrashSimulation(seed, coverage, null).run();
    }

    /// With a node's own strategies, for a seed from [#FIRST_OVERLAPPING_SEED] on.
    static void runOn(RouteSetting route, long seed) {
        new CrashSimulation(seed, new SyncCoverage(), route).run();
    }

    public static void main(String[] arguments) {
        long first = Long.parseLong(arguments[0]);
        long count = Long.parseLong(arguments[1]);
        SyncCoverage coverage = new SyncCoverage();
        for (long seed = first; seed < first + count; seed++) run(seed, coverage);
        System.out.println(count + " seeds passed, and reached " + coverage);
    }

    private void run() {
        try {
            for (int i = 1 + random.nextInt(MAX_LOGS); i > 0; i--) {
                TopicIdPartition id = new TopicIdPartition(new Uuid(7, i), new TopicPartition("orders", i));
                all.add(new SimulatedLog(id, random, logs.open(id, settings)));
            }
            for (int i = 0; i < STEPS * all.size(); i++) {
                step(any());
                if (overlaps) stepOnASlowDisk(any());
                if (random.nextInt(100) < readPercent) readers.read(any());
                sweepSometimes();
            }
            if (random.nextInt(4) == 0) closeAndOpen();
            else restart(true);
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }

    private SimulatedLog any() {
        return all.get(random.nextInt(all.size()));
    }

    private void step(SimulatedLog log) throws IOException {
        nowMs += random.nextInt(50);
        int dice = random.nextInt(1000);
        if (dice >= 910 && random.nextInt(100) < calmPercent) dice = random.nextInt(910);
        if (dice < 580) append(log);
        else if (dice < 595) log.read();
        else if (dice < 600) syncWithFailingDirectWrites();
        else if (dice < 780) sync(List.of());
        else if (dice < 800) syncWhileAppending();
        else if (dice < 820) log.duplicate();
        else if (dice < 840) log.deleteRecords();
        else if (dice < 865) log.retention(nowMs);
        else if (dice < 875) truncate(log);
        else if (dice < 877) restartAt(log);
        else if (dice < 880) deleteAndCreate(log);
        else if (dice < 890) log.beginEpoch();
        else if (dice < 910) fullDisk(log);
        else if (dice < 920) failedSync(log);
        else if (dice < 940) closeAndOpen();
        else restart(dice < 970);
    }

    private void append(SimulatedLog log) {
        int before = segmentCount(log);
        log.append(random.nextInt(3), nowMs);
        if (syncer.isWriting() && before > 0 && segmentCount(log) > before) coverage.add(Case.ROLL_DURING_WRITES);
    }

    private int segmentCount(SimulatedLog log) {
        Path directory =
                DATA.resolve("partitions").resolve(PartitionDirectory.name(log.id.topicId(), log.id.partition()));
        return (int) disk.list(directory).stream()
                .filter(name -> name.endsWith(PartitionDirectory.LOG_SUFFIX))
                .count();
    }

    private void stepOnASlowDisk(SimulatedLog log) throws IOException {
        if (random.nextInt(4) == 0) {
            logs.journal().useSectors();
            logs.journal().allowOverlap();
        }
        if (syncer.isWriting() && random.nextInt(100) < finishPercent) syncer.finishAWrite();
        if (random.nextBoolean()) syncer.notifyLogs();
        int dice = random.nextInt(1000);
        if (dice >= 970 && random.nextInt(100) < Math.min(calmPercent, 80)) return;
        if (dice < 300) sync(List.of());
        else if (dice < 330) switchHalves();
        else if (dice >= 997) failedWrite();
        else if (dice >= 970) crashInTheJournal(log);
    }

    private void switchHalves() throws IOException {
        countWaits(Case.SWITCH_OF_HALVES_AWAITS_WRITES, journalThread::runDelayed);
    }

    private void countWaits(Case reached, Action action) throws IOException {
        int before = waitCount;
        action.run();
        if (waitCount > before) coverage.add(reached);
    }

    /// The later writes succeed, but must not be acknowledged.
    private void failedWrite() throws IOException {
        if (!syncer.isWriting()) return;
        coverage.add(Case.FAILED_WRITE);
        disk.faults((operation, path) -> {
            throw new IOException("Input/output error");
        });
        try {
            syncer.finishAWrite();
            check(false, "a failed write was not reported");
        } catch (IOException expected) {
            disk.faults(SimulatedDisk.Faults.NONE);
        }
        syncer.finishAll();
        syncer.notifyLogs();
        all.forEach(SimulatedLog::refusesAppends);
        restart(random.nextBoolean());
    }

    private void crashInTheJournal(SimulatedLog log) throws IOException {
        if (random.nextBoolean()) syncer.finishAll();
        syncer.notifyLogs();
        if (random.nextBoolean()) journalThread.runPending();
        int dice = random.nextInt(4);
        if (dice == 0) crashIn(Case.CRASH_IN_A_RESET, () -> truncate(log));
        else if (dice == 1) crashIn(Case.CRASH_IN_A_COMMIT, () -> appendAndSync(log));
        else {
            if (dice == 2) writeWhileTheOtherHalfIsNeeded(log);
            crashIn(Case.CRASH_IN_A_SWITCH_OF_HALVES, () -> {
                switchHalves();
                appendAndSync(log);
            });
        }
        restart(random.nextInt(4) > 0);
    }

    private void writeWhileTheOtherHalfIsNeeded(SimulatedLog log) throws IOException {
        switchHalves();
        appendAndSync(log);
        journalThread.runPending();
    }

    private void appendAndSync(SimulatedLog log) throws IOException {
        append(log);
        sync(List.of());
        syncer.finishAll();
    }

    /// Stops `action` between the write and the sync of its first or second journal record, if it gets there.
    private void crashIn(Case reached, Action action) throws IOException {
        int[] left = {random.nextInt(2)};
        disk.faults((operation, path) -> {
            if (operation == SimulatedDisk.Operation.SYNC && path.equals(JOURNAL)) left[0]--;
            if (left[0] < 0) throw new SimulatedDisk.Crash();
        });
        try {
            action.run();
        } catch (SimulatedDisk.Crash expected) {
            coverage.add(reached);
        }
        disk.faults(SimulatedDisk.Faults.NONE);
    }

    /// As it is done every few seconds: files that nobody uses are closed, those with something unsynced never.
    private void sweepSometimes() {
        for (int i = random.nextInt(4); i > 1; i--) logs.openFiles().sweep();
        if (random.nextInt(4) == 0) journalThread.runPending();
        if (random.nextInt(10) == 0) logs.runTailWork();
        if (seed % 5 < 2 && random.nextInt(20) == 0) logs.journal().grow();
        if (random.nextInt(30) == 0 && seed % 2 == 0) logs.journal().useSectors();
        if (random.nextInt(100) == 0) {
            journalThread.runPending();
            journalThread.runDelayed();
        }
        List<Path> hidden = disk.closedUnsynced().stream()
                .filter(path -> path.toString().endsWith(PartitionDirectory.LOG_SUFFIX))
                .toList();
        check(hidden.isEmpty(), "closed with unsynced writes: " + hidden);
    }

    /// Some logs together, after `during` has happened.
    private void sync(List<Runnable> during) throws IOException {
        if (overlaps) syncer.awaitTurn();
        List<Asked> asked = new ArrayList<>();
        for (SimulatedLog log : all) if (all.size() == 1 || random.nextInt(3) > 0) asked.add(log.ask());
        during.forEach(Runnable::run);
        List<SyncTask> tasks = asked.stream().map(Asked::task).toList();
        if (overlaps) syncer.commit(tasks, () -> asked.forEach(Asked::onDone));
        else {
            make(tasks);
            asked.forEach(Asked::onDone);
        }
    }

    /// By one of the ways that a group commit has.
    private void make(List<SyncTask> tasks) throws IOException {
        syncFiles(random.nextInt(100) < journaledPercent ? journal(tasks) : tasks);
    }

    private void syncFiles(List<SyncTask> left) throws IOException {
        if (random.nextInt(100) >= togetherPercent) for (SyncTask task : left) task.sync();
        else AdaptiveSync.syncTogether(disk.fileSystemSync(DATA).orElseThrow(), left);
    }

    private List<SyncTask> journal(List<SyncTask> tasks) throws IOException {
        CommitJournal journal = logs.journal();
        if (!journal.isReady()) journalThread.runPending();
        journalThread.bytesSince += ROUND_BYTES;
        if (journalThread.bytesSince + ROUND_BYTES > journalHalfBytes) journalThread.runPending();
        return journal.sync(tasks);
    }

    private void syncWhileAppending() throws IOException {
        sync(List.of(() -> any().append(0, nowMs), () -> any().append(1, nowMs)));
    }

    private void syncWithFailingDirectWrites() throws IOException {
        disk.faults((operation, path) -> {
            if (operation == SimulatedDisk.Operation.WRITE_DIRECTLY && random.nextBoolean())
                throw new IOException("Invalid argument");
        });
        sync(List.of());
        disk.faults(SimulatedDisk.Faults.NONE);
    }

    private void truncate(SimulatedLog log) throws IOException {
        readers.sendCopies(log);
        if (!overlaps) journalThread.runPending();
        countWaits(Case.TRUNCATION_AWAITS_WRITES, log::truncate);
    }

    private void restartAt(SimulatedLog log) {
        if (!overlaps) journalThread.runPending();
        log.restartAt();
    }

    private void deleteAndCreate(SimulatedLog log) throws IOException {
        if (!overlaps) journalThread.runPending();
        countWaits(Case.DELETION_AWAITS_WRITES, log::delete);
        disk.forgetClosedUnsynced();
        // Else the old one may come back.
        disk.syncDirectory(DATA.resolve("partitions"));
        log.create(logs, settings);
    }

    private void fullDisk(SimulatedLog log) {
        disk.capacity(disk.usedBytes() + random.nextInt(300));
        log.appendUntilFull(nowMs);
        disk.capacity(Long.MAX_VALUE);
    }

    private void failedSync(SimulatedLog log) throws IOException {
        syncer.finishAll();
        syncer.notifyLogs();
        journalThread.runPending();
        log.append(0, nowMs);
        disk.faults((operation, path) -> {
            if (operation == SimulatedDisk.Operation.SYNC || operation == SimulatedDisk.Operation.SYNC_FILE_SYSTEM)
                throw new IOException("Input/output error");
        });
        try {
            make(List.of(log.ask().task()));
            check(false, "a failed sync was not reported");
        } catch (IOException expected) {
            disk.faults(SimulatedDisk.Faults.NONE);
        }
        all.forEach(SimulatedLog::refusesAppends);
        restart(random.nextBoolean());
    }

    private void closeAndOpen() throws IOException {
        journalThread.runPending();
        countWaits(Case.CLOSE_AWAITS_WRITES, () -> all.forEach(SimulatedLog::close));
        syncer.finishAll();
        readers.sendAll();
        Tails.Usage left = logs.tails().usage();
        check(left.tails() == 0 && left.usedBytes() == 0, "still in use after all logs were closed: " + left);
        if (random.nextInt(4) > 0) {
            logs.journal().close();
            if (random.nextInt(4) > 0) logs.closedLogs().write();
        }
        if (random.nextBoolean()) disk.kill();
        else disk.powerCut(random);
        open();
    }

    private void restart(boolean powerCut) throws IOException {
        syncer.crash();
        if (powerCut) disk.powerCut(random);
        else disk.kill();
        if (overlaps && random.nextInt(3) == 0) {
            crashIn(Case.CRASH_IN_THE_RESET_OF_A_START, this::begin);
            disk.powerCut(random);
        }
        if (random.nextInt(4) == 0) crashWhileOpening();
        open();
    }

    private void crashWhileOpening() throws IOException {
        int[] left = {random.nextInt(60)};
        disk.faults((operation, path) -> {
            if (left[0]-- <= 0) throw new IOException("the machine is gone");
        });
        try {
            begin();
            for (SimulatedLog log : all) logs.open(log.id, settings);
        } catch (IOException | UncheckedIOException expected) {
            // So much had been done.
        }
        disk.faults(SimulatedDisk.Faults.NONE);
        disk.powerCut(random);
    }

    private void begin() throws IOException {
        logs.failure.set(null);
        journalThread.kill();
        readers.forget();
        logs.syncBeforeOpen(random.nextBoolean());
        logs.begin();
        syncer = newSyncer();
    }

    private void open() throws IOException {
        if (overlaps) syncer.checkJournal(JOURNAL);
        begin();
        syncer.checkNoGap(DATA.resolve("partitions"));
        for (SimulatedLog log : all) log.open(logs, settings);
    }

    private static void check(boolean holds, Object problem) {
        if (!holds) throw new AssertionError(String.valueOf(problem));
    }
}

package io.chronik.simulator.links;

import io.chronik.links.mirror.SourceFetch;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The cluster that a link copies from: one partition, its producers, and what else happens to it under the seed.
/// Its producers have the ids of the local ones, and its leader epochs are far above the local ones.
final class SimulatedSource implements SourcePartition {
    enum Kind {
        /// DeleteRecords removes only what the mirror has.
        PLAIN,
        COMPACTED,
        /// Unclean elections remove the last batches.
        TRUNCATING,
        /// Retention may overtake the mirror.
        EXPIRING
    }

    private static final List<Kind> KINDS = List.of(
            Kind.PLAIN, Kind.PLAIN, Kind.COMPACTED, Kind.COMPACTED, Kind.COMPACTED, Kind.TRUNCATING, Kind.EXPIRING);
    private static final List<Long> START_OFFSETS = List.of(0L, 0L, 0L, 1_000_000L, 5_000_000_000L);
    private static final int PRODUCERS = 4;

    private final Cluster cluster;
    private final SeededRandom chance;
    private final Kind kind;
    private final int keyCount;
    private final List<SourceLog> histories = new ArrayList<>();
    private final List<Long> transactional = new ArrayList<>();
    private int leaderEpoch;
    private long timestampMs = 1_000;
    private boolean stopped;
    private boolean harmed;

    SimulatedSource(Cluster cluster, SeededRandom chance) {
        this.cluster = cluster;
        this.chance = chance;
        this.kind = chance.pick(KINDS);
        this.keyCount = (int) chance.between(2, 30);
        this.leaderEpoch = (int) chance.between(500, 5_000);
        histories.add(new SourceLog(chance.pick(START_OFFSETS)));
        for (long id = 0; id < PRODUCERS; id++) if (chance.percent(60)) transactional.add(id);
    }

    Kind kind() {
        return kind;
    }

    SourceLog log() {
        return histories.getLast();
    }

    List<SourceLog> histories() {
        return histories;
    }

    @Override
    public boolean responds() {
        return true;
    }

    @Override
    public int leaderEpoch() {
        return leaderEpoch;
    }

    @Override
    public long startOffset() {
        return log().startOffset();
    }

    @Override
    public long endOffset() {
        return log().endOffset();
    }

    @Override
    public SourceFetch fetch(long offset, int maxBytes) {
        return log().fetch(offset, maxBytes);
    }

    /// Whether it has done something that a mirror may have to stop for.
    boolean isHarmed() {
        return harmed;
    }

    void start() {
        for (int i = chance.below(40); i > 0; i--) produce();
        every(chance.between(10, 40), this::produce);
        every(chance.between(200, 2_000), () -> leaderEpoch++);
        switch (kind) {
            case PLAIN -> every(400, () -> deleteRecords(0));
            case EXPIRING -> every(400, () -> deleteRecords(10));
            case TRUNCATING -> every(1_000, this::truncate);
            case COMPACTED -> {
                every(chance.between(30, 400), () -> log().compact(chance));
                every(2_000, () -> log().skip(chance.percent(50) ? chance.between(1, 9) : 3_000_000_000L));
            }
        }
    }

    /// Nothing happens by itself any more. Transactions stay open.
    void stop() {
        stopped = true;
        // Only a later batch shows a mirror that the offsets before it have no records.
        if (kind == Kind.COMPACTED && !log().present().containsKey(log().endOffset() - 1)) writeOutsideTransactions();
    }

    void endTransactions() {
        log().inTransaction().forEach(this::end);
    }

    void writeOutsideTransactions() {
        log().write(-1, false, leaderEpoch, List.of(0), timestampMs++);
    }

    private void every(long periodMs, Runnable event) {
        cluster.time().afterMs(chance.between(1, 2 * periodMs), () -> {
            if (stopped) return;
            event.run();
            every(periodMs, event);
        });
    }

    private void produce() {
        long producerId = chance.between(-1, PRODUCERS - 1);
        boolean inTransaction = log().inTransaction().contains(producerId);
        if (transactional.contains(producerId) && chance.percent(inTransaction ? 50 : 5)) {
            end(producerId);
            return;
        }
        List<Integer> keys = Stream.generate(() -> chance.below(keyCount))
                .limit(chance.between(1, 3))
                .toList();
        log().write(producerId, transactional.contains(producerId), leaderEpoch, keys, timestampMs);
        timestampMs += keys.size();
    }

    private void end(long producerId) {
        log().end(producerId, chance.percent(60), leaderEpoch, timestampMs++);
    }

    private void deleteRecords(int beyondMirror) {
        long mirrored = cluster.oracle().committedEndOffset(SimulatedLink.PARTITION);
        long offset = mirrored + chance.between(-20, beyondMirror);
        harmed |= offset > mirrored;
        cluster.trace("source: deletes before %d", offset);
        log().deleteRecordsBefore(offset);
    }

    private void truncate() {
        harmed = true;
        leaderEpoch++;
        histories.add(log().without((int) chance.between(1, 4)));
        cluster.trace("source: truncates to %d", log().endOffset());
    }
}

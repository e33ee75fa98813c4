package io.chronik.tiers.backup.cut;

import io.chronik.base.Backoff;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.WallClock;
import io.chronik.tiers.backup.point.BackupPoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The cuts of one controller: when to take one, and which of them a point can use. Used by one thread, which it
/// blocks.
public final class Cuts {
    /// Slow copies need several periods to reach a cut.
    private static final int MAX_PENDING = 4;

    private static final int NAMED_CAUSES = 5;
    private static final long MIN_RETRY_MS = 200;
    private static final long MIN_POLL_MS = 25;
    private static final long MAX_POLL_MS = 2_000;

    /// Longer than a failover, whatever the interval.
    private static final long GRACE_MS = 30_000;

    private final Supplier<ClusterImage> images;
    private final WallClock clock;
    private final long intervalMs;

    /// Just below the half interval after which leaders upload by themselves, so a cut adds no upload of its own.
    private final long periodMs;

    /// Oldest first.
    private final List<PendingCut> pending = new ArrayList<>();

    private long nextId = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE / 2);
    private long takenMs;
    private long waitMs;
    private long retryMs = MIN_RETRY_MS;
    private boolean hasNews;
    private volatile String obstacle = "";

    /// @param images each includes all that was committed before the call
    public Cuts(Supplier<ClusterImage> images, WallClock clock, long intervalMs) {
        this.images = images;
        this.clock = clock;
        this.intervalMs = intervalMs;
        this.periodMs = intervalMs / 20 * 9;
    }

    /// Makes the next cut due now, unless the last one has what was committed at `sinceMs`.
    public void hurry(long sinceMs) {
        retryMs = MIN_RETRY_MS;
        if (takenMs <= sinceMs) waitMs = 0;
    }

    /// Takes a cut if one is due, and asks how far the copies are.
    public void advance(CutNodes nodes, Collection<Integer> nodeIds) {
        long nowMs = clock.nowMs();
        if (Math.abs(nowMs - takenMs) >= waitMs) {
            PendingCut cut = new CutTaker(nodes, nodeIds, images).take(nextId++, nowMs);
            takenMs = nowMs;
            waitMs = periodMs;
            pending.removeIf(older -> older.timeMs > nowMs); // The clock was set back.
            hasNews |= cut.isSettled() || !pending.isEmpty();
            if (pending.size() == MAX_PENDING) pending.remove(1);
            pending.add(cut);
        }
        if (pending.stream().allMatch(PendingCut::isSettled)) return;
        var responses = nodes.send(
                nodeIds,
                new CutNodes.GetMarks(pending.stream().map(cut -> cut.id).toList()));
        ClusterImage image = images.get();
        for (PendingCut cut : pending) hasNews |= cut.onMarks(responses, image);
    }

    /// Whether a point would now get further than the last.
    public boolean hasNews() {
        return hasNews;
    }

    /// Whether copies are on their way to a cut that is younger than `maxAgeMs`.
    public boolean isUnderWay(long maxAgeMs) {
        return !pending.isEmpty() && clock.nowMs() - takenMs < maxAgeMs;
    }

    /// The copies that a later point may refer to.
    public List<RemoteLog> logs() {
        return pending.stream().flatMap(PendingCut::logs).toList();
    }

    /// `draft`, with each partition ending at the newest cut that it may use.
    public BackupPoint apply(BackupPoint draft, @Nullable BackupPoint previous) {
        CutPoint point = new CutPoint(draft, previous, intervalMs + GRACE_MS);
        List<String> obstacles = new ArrayList<>();
        for (PendingCut cut : pending) obstacles.add(describe(cut, point.advance(cut)));
        if (hasNews && !obstacles.isEmpty()) obstacle = obstacles.getFirst();
        return point.point();
    }

    private static String describe(PendingCut cut, List<String> causes) {
        if (causes.isEmpty()) return "";
        return "the backup of group offsets and of topics with transactions waits for "
                + (cut.isAtomic()
                        ? String.join(", ", causes.subList(0, Math.min(causes.size(), NAMED_CAUSES)))
                                + ": check their leaders and uploads, and their open transactions if they are tiered"
                        : "a commit that cannot finish, or a transaction coordinator: see chronik transactions list, and the partitions without a leader");
    }

    /// Why the last point has left partitions at an older cut. Any thread.
    public Optional<String> obstacle() {
        return Optional.of(obstacle).filter(text -> !text.isEmpty());
    }

    /// A cut that some partition has missed is repeated early, but less and less so.
    public void onApplied(BackupPoint point) {
        if (point.recoveryPointMs() >= takenMs) retryMs = MIN_RETRY_MS;
        else if (!pending.isEmpty() && pending.getLast().isSettled() && waitMs == periodMs) {
            waitMs = Math.min(periodMs, clock.nowMs() - takenMs + retryMs);
            retryMs = new Backoff(MIN_RETRY_MS, periodMs).after(retryMs);
        }
    }

    public void onWritten(BackupPoint point) {
        long recoveryPointMs = point.recoveryPointMs();
        pending.removeIf(cut -> cut.isSettled() || cut.timeMs < recoveryPointMs);
        hasNews = false;
    }

    /// The time until [#advance] has something to do.
    public long pauseMs() {
        long ageMs = Math.abs(clock.nowMs() - takenMs);
        long dueMs = Math.max(0, waitMs - ageMs);
        return pending.isEmpty() ? dueMs : Math.min(dueMs, Math.clamp(ageMs / 2, MIN_POLL_MS, MAX_POLL_MS));
    }
}

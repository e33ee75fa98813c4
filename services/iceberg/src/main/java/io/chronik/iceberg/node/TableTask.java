package io.chronik.iceberg.node;

import io.chronik.api.child.ChildEnded;
import io.chronik.host.isolation.Causes;
import io.chronik.iceberg.commit.CommitContext;
import io.chronik.iceberg.commit.CommitSchedule;
import io.chronik.iceberg.commit.Committer;
import io.chronik.iceberg.commit.RoundOutcome;
import io.chronik.iceberg.message.TableStatus;
import io.chronik.iceberg.state.Progress;
import io.chronik.iceberg.state.TableState;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.iceberg.state.TableVersion;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the rounds of a table that this node commits, and knows how they went. One thread calls [#poll], and any may
/// call the other methods.
final class TableTask {
    private static final Logger LOG = LoggerFactory.getLogger(TableTask.class);
    private static final long REPORTED_AFTER_MS = 30_000;

    private static final long SLOW_ROUND_MS = 180_000;

    private record Problem(String reason, boolean stopsTable, long sinceMs) {}

    private final CommitContext node;
    private final Committer committer;
    private final TableLogs leaders;
    private final LongAdder failures = new LongAdder();
    private final AtomicBoolean isResumed = new AtomicBoolean();
    private CommitSchedule schedule = new CommitSchedule();
    private volatile EnabledTopic assignment;
    private volatile Map<Integer, LeaderLog> logs = Map.of();
    private volatile @Nullable Problem problem;
    private volatile long polledMs = steadyMs();

    TableTask(EnabledTopic assignment, CommitContext node, TableLogs leaders) {
        this.assignment = assignment;
        this.node = node;
        committer = new Committer(node);
        this.leaders = leaders;
    }

    /// Runs a round if one is due, and returns whether it did.
    boolean poll(EnabledTopic now) {
        if (isResumed.getAndSet(false)
                || !now.equals(assignment)
                || (committer.version().isEmpty() && problem == null)) schedule = new CommitSchedule();
        assignment = now;
        long startMs = steadyMs();
        polledMs = startMs;
        Progress progress =
                committer.version().map(version -> version.state().progress()).orElse(Progress.NONE);
        boolean hasNews = askLeaders().values().stream()
                .anyMatch(log -> progress.of(log).endOffset() < log.stableOffset()
                        || progress.of(log).isAheadOf(log));
        if (!schedule.isDue(hasNews, startMs)) return false;
        try {
            RoundOutcome outcome = committer.round(now.topic(), now.settings(), this::askLeaders);
            if (outcome instanceof RoundOutcome.Incomplete(String reason)) throw new Failure(reason);
            schedule.onRound(now.settings(), outcome, startMs);
            if (problem != null)
                LOG.atInfo().addKeyValue("topic", now.topic().name()).log("an Iceberg table is written again");
            problem = null;
        } catch (Failure | TableStopped | ChildEnded e) {
            onFailure(
                    String.valueOf(e.getMessage())
                            .replaceAll("\\p{Cntrl}+", " ")
                            .replaceFirst("\\.$", ""),
                    e instanceof TableStopped,
                    startMs);
        } catch (RuntimeException e) {
            // One table must not disable the others.
            onFailure(Causes.describe(e), false, startMs);
        }
        return true;
    }

    void onResumed() {
        isResumed.set(true);
    }

    void runRoundNow() {
        EnabledTopic now = assignment;
        try {
            var _ = committer.round(now.topic(), now.settings(), this::askLeaders);
        } catch (Failure | TableStopped | ChildEnded _) {
            // The next poll reports it.
        }
    }

    private void onFailure(String reason, boolean stopsTable, long startMs) {
        Problem last = problem;
        if (last == null || last.stopsTable() != stopsTable)
            LOG.atWarn()
                    .addKeyValue("topic", assignment.topic().name())
                    .addKeyValue("reason", reason)
                    .log("cannot write an Iceberg table");
        problem = new Problem(reason, stopsTable, last == null ? startMs : last.sinceMs());
        failures.increment();
        schedule.onFailure(steadyMs());
    }

    private Map<Integer, LeaderLog> askLeaders() {
        Map<Integer, LeaderLog> found =
                leaders.logs(assignment.topic().id(), assignment.topic().partitions());
        logs = found;
        return found;
    }

    Committer committer() {
        return committer;
    }

    long failureCount() {
        return failures.sum();
    }

    /// Asks the leaders, also of partitions that were added since the last poll.
    TableStatus currentStatus() {
        return status(leaders.allLogs(assignment.topic().id()));
    }

    TableStatus lastStatus() {
        return status(Optional.of(logs.values())
                .filter(found -> found.size() == assignment.topic().partitionCount()));
    }

    private TableStatus status(Optional<Collection<LeaderLog>> found) {
        // Just after the name has changed, the committer still has the former table.
        Optional<TableVersion> version = committer
                .version()
                .filter(known -> known.state()
                        .source()
                        .location()
                        .endsWith("/" + assignment.settings().table()));
        Optional<Problem> now = currentProblem();
        Progress progress = version.map(TableVersion::state)
                .filter(state -> state.reads(node.originOf(assignment.topic().id())))
                .map(TableState::progress)
                .orElse(Progress.NONE);
        return TableReports.status(
                assignment.topic().name(),
                assignment.settings(),
                version,
                now.map(each -> each.stopsTable() ? TableStatus.STOPPED : TableStatus.FAILING)
                        .orElse(version.isPresent() ? TableStatus.ACTIVE : TableStatus.STARTING),
                found.map(progress::lagIn),
                now.map(Problem::reason));
    }

    Stream<String> findings(long nowMs) {
        String subject = "The Iceberg table of the topic " + assignment.topic().name();
        return Stream.concat(
                currentProblem().stream()
                        .filter(each -> each.stopsTable() || steadyMs() - each.sinceMs() >= REPORTED_AFTER_MS)
                        .map(each -> subject + (each.stopsTable() ? " is stopped: " : " is failing: ") + each.reason()
                                + ". Retention waits for it."),
                committer.version().stream()
                        .map(version -> version.state().progress())
                        .filter(progress -> nowMs - progress.missedMs() < TimeUnit.DAYS.toMillis(1))
                        .map(progress -> subject + " has a gap: " + TableReports.missed(progress)));
    }

    private Optional<Problem> currentProblem() {
        long sinceMs = polledMs;
        return Optional.ofNullable(problem)
                .or(() -> steadyMs() - sinceMs < SLOW_ROUND_MS
                        ? Optional.empty()
                        : Optional.of(new Problem(
                                "no commit has ended for minutes; it may wait for a conversion, a slow store or a leader",
                                false,
                                sinceMs)));
    }

    private static long steadyMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}

package io.chronik.iceberg.commit;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.Position;
import io.chronik.iceberg.state.Progress;
import io.chronik.iceberg.state.ResumePlan;
import io.chronik.iceberg.state.RowDecoding;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableState;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.iceberg.state.TableVersion;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/// Commits and maintains one table. Several may run at once, on any nodes, without losing or doubling a row.
/// Thread-safe; changes wait for each other. They throw a `Failure` or a [TableStopped].
public final class Committer {
    private static final int ROUNDS_PER_SWEEP = 10;

    private final CommitContext node;

    /// Fair, so that a backlog does not keep a purge waiting.
    private final ReentrantLock turn = new ReentrantLock(true);

    private volatile @Nullable TableVersion version;
    private @Nullable TableSession session;
    private int roundsSinceSweep;

    /// A conversion that fails must not keep new records out of the table.
    private boolean hasAppendFailed;

    public Committer(CommitContext node) {
        this.node = node;
    }

    /// The last version that it has seen.
    public Optional<TableVersion> version() {
        return Optional.ofNullable(version);
    }

    /// @param logs asks the leaders. That must follow reading the table, or a log could seem to be behind it.
    public RoundOutcome round(ScannedTopic topic, TableSettings settings, Supplier<Map<Integer, LeaderLog>> logs) {
        return inSession(settings.table(), sourceOf(topic, settings), table -> {
            TableVersion before = table.open(settings);
            version = before;
            requireSameLog(before.state(), topic, logs);
            // First, so that rounds which keep failing do not fill the store.
            if (++roundsSinceSweep >= ROUNDS_PER_SWEEP) sweep(table, settings);
            return new Round(table, settings, before, logs.get()).run(topic);
        });
    }

    private TableState.Source sourceOf(ScannedTopic topic, TableSettings settings) {
        if (topic.isInternal()) throw new TableStopped("an internal topic cannot be a table");
        if (!Topic.isValid(settings.table()))
            throw new TableStopped(
                    TableSettings.NAME + " may have only letters, digits, '.', '_' and '-', at most 249");
        return new TableState.Source(
                topic.name(),
                topic.id(),
                settings.mode(),
                TableKeys.location(node.catalog().store().url(), settings.table()));
    }

    private void requireSameLog(TableState state, ScannedTopic topic, Supplier<Map<Integer, LeaderLog>> logs) {
        if (!state.topicId().equals(topic.id())
                && !state.isOfTopic(topic.id(), logs.get().values()))
            throw TableStopped.resumable(
                    "the topic was created again or restored, and the table has the records of the earlier one (topic id "
                            + state.topicId() + ")");
        if (!node.allowsFormat2() && !state.reads(node.originOf(topic.id())))
            throw new TableStopped("it needs metadata version 9 to continue after a restore; finalize the upgrade");
    }

    /// After a failure, the next round begins with another sweep, so a table that lacks a file stays stopped.
    private void sweep(TableSession table, TableSettings settings) {
        roundsSinceSweep = ROUNDS_PER_SWEEP;
        version = table.apply(settings, new Job.Sweep());
        roundsSinceSweep = 0;
    }

    /// Whether the log has the last record that the table has read at this position. It changes nothing.
    public boolean hasLast(String table, ScannedTopic topic, LeaderLog log, Position position) {
        var keys = new TableKeys(node.catalog().store().url(), table, "");
        var range = new PartitionRange(log.partition(), log.startOffset(), log.stableOffset());
        return ((ChildCall.LastFound) node.run(new Job.FindLast(keys, topic, range, position))).isThere();
    }

    /// Returns the plan's effects.
    public List<String> resume(
            TableSettings settings, TableState.Source source, Function<TableState, ResumePlan> planner) {
        return inSession(settings.table(), source, table -> {
            if (table.version().isEmpty()) throw new Failure("the table has been dropped");
            TableState state = table.open(settings).state();
            ResumePlan plan = planner.apply(state);
            if (!plan.effects().isEmpty())
                version = table.apply(
                        settings,
                        new Job.Append(List.of(), plan.progress(), plan.progress(), state.upgradedDecoding(), false));
            return plan.effects();
        });
    }

    /// Returns warnings for the user.
    public List<String> purge(String name, TableState.Source source, Job.Purge purge) {
        TableSettings settings = TableSettings.of(name, Map.of());
        return inSession(name, source, table -> {
            if (table.version().isEmpty()) throw new Failure("the table has been dropped");
            long rows = table.open(settings).rows();
            TableVersion purged = table.apply(settings, purge);
            sweep(table, settings);
            if (purged.snapshots() > 1)
                throw new Failure(
                        "tags or branches keep earlier snapshots with the rows; remove them, and purge again");
            List<String> warnings = new ArrayList<>();
            if (purged.rows() == rows) warnings.add("No current row has matched.");
            if (node.catalog().store().list(table.keys().prefix() + "data/").stream()
                            .filter(key -> key.endsWith(".parquet"))
                            .count()
                    > purged.files())
                warnings.add("Unused files in " + source.location()
                        + "/data may still have such rows. An enabled table deletes them after three days.");
            return warnings;
        });
    }

    public void drop(String name, TableState.Source source, boolean isForced) {
        var _ = inSession(name, source, table -> {
            version = null;
            table.drop(TableSettings.of(name, Map.of()), isForced);
            return true;
        });
    }

    private <T> T inSession(String name, TableState.Source source, Function<TableSession, T> work) {
        turn.lock();
        try {
            TableSession table = session;
            session = null;
            if (table == null
                    || table.version().isEmpty()
                    || !table.source().withTopicId(source.topicId()).equals(source)) {
                // A table of another topic is not taken from its committer.
                Optional<TableVersion> found = node.catalog().head(name).flatMap(Head::version);
                version = found.filter(known -> known.state().source().topic().equals(source.topic()))
                        .orElse(null);
                TableState.Source stored =
                        found.map(known -> known.state().source()).orElse(source);
                stored.withTopicId(source.topicId()).require(source);
                table = new TableSession(node, name, stored);
            }
            T result = work.apply(table);
            session = table;
            return result;
        } finally {
            turn.unlock();
        }
    }

    /// The steps from one version of the table towards the ends of these logs.
    private final class Round {
        private final TableSession table;
        private final TableSettings settings;
        private final TableVersion before;
        private final Map<Integer, LeaderLog> logs;

        Round(TableSession table, TableSettings settings, TableVersion before, Map<Integer, LeaderLog> logs) {
            this.table = table;
            this.settings = settings;
            this.before = before;
            this.logs = logs;
        }

        RoundOutcome run(ScannedTopic topic) {
            Optional<String> missingLeader = findMissingLeader(topic);
            if (missingLeader.isPresent() && !before.state().progress().hasBegun())
                return new RoundOutcome.Incomplete(missingLeader.get());

            AppendWriter.Result written =
                    new AppendWriter(node, table.keys(), topic, settings, before.state(), logs).run();
            Optional<String> problem = written.problem().or(() -> missingLeader);
            boolean hasAppended = append(written);
            written.progress().requireContinuedBy(logs.values());
            boolean hasConverted = convert(written.decoding());
            maintain(problem.isEmpty() && !isBehind(written.progress()));

            if (problem.isPresent()) return new RoundOutcome.Incomplete(problem.get());
            if (hasConverted) return new RoundOutcome.Converting();
            if (!hasAppended) sweep(table, settings);
            else if (isBehind(written.progress())) return new RoundOutcome.Behind();
            else if (isBehind(before.state().progress())) return new RoundOutcome.CaughtUp();
            return before.equals(version) ? new RoundOutcome.Unchanged() : new RoundOutcome.Maintained();
        }

        private Optional<String> findMissingLeader(ScannedTopic topic) {
            return topic.partitions().stream()
                    .filter(partition -> !logs.containsKey(partition))
                    .findFirst()
                    .map(partition -> "the leader of partition " + partition + " does not respond");
        }

        /// Returns whether there was anything to commit.
        private boolean append(AppendWriter.Result written) {
            if (written.progress().equals(before.state().progress())
                    && written.decoding().equals(before.state().decoding())) return false;
            var append = new Job.Append(
                    written.files(), written.start(), written.progress(), written.decoding(), !hasAppendFailed);
            hasAppendFailed = true;
            version = table.apply(settings, append);
            hasAppendFailed = false;
            return true;
        }

        /// Returns whether there was a conversion.
        private boolean convert(RowDecoding decoding) {
            if (decoding.conversion().isEmpty()) return false;
            version = table.apply(settings, new Job.Convert());
            return true;
        }

        /// Merged files lack the tombstones, which must outlast the older records of other partitions.
        private void maintain(boolean hasAllRecords) {
            if (hasAllRecords || !table.source().isLatest()) version = table.apply(settings, new Job.Maintain());
        }

        private boolean isBehind(Progress progress) {
            return progress.lagIn(logs.values()) > 0;
        }
    }
}

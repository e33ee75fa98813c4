package io.chronik.iceberg.commit;

import io.chronik.admin.scan.SourceTopic;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.ResumePlan;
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

    /// @param hasChanged whether the table has a new version
    /// @param hasBacklog whether the next round should not wait for the interval
    /// @param problem why some partitions were left out
    public record Outcome(boolean hasChanged, boolean hasRecords, boolean hasBacklog, boolean hasConverted, Optional<String> problem) {}

    private final Surroundings node;

    /// Fair, so that a backlog does not keep a purge waiting.
    private final ReentrantLock turn = new ReentrantLock(true);

    private volatile @Nullable TableVersion version;
    private @Nullable TableSession session;
    private int roundsSinceSweep;

    /// A conversion that fails must not keep new records out of the table.
    private boolean hasAppendFailed;

    public Committer(Surroundings node) {
        this.node = node;
    }

    /// The last version that it has seen.
    public Optional<TableVersion> version() {
        return Optional.ofNullable(version);
    }

    /// @param logs asks the leaders. That must follow reading the table, or a log could seem to be behind it.
    public Outcome round(SourceTopic topic, TableSettings settings, Supplier<Map<Integer, LeaderLog>> logs) {
        if (topic.isInternal()) throw new TableStopped("an internal topic cannot be a table");
        if (!Topic.isValid(settings.table()))
            throw new TableStopped(
                    TableSettings.NAME + " may have only letters, digits, '.', '_' and '-', at most 249");
        var source = new TableState.Source(
                topic.name(),
                topic.id(),
                settings.mode(),
                TableKeys.location(node.catalog().store().url(), settings.table()));
        return inSession(settings.table(), source, table -> {
            TableVersion before = table.open(settings);
            version = before;
            requireSameLog(before.state(), topic);
            // First, so that rounds which keep failing do not fill the store.
            if (++roundsSinceSweep >= ROUNDS_PER_SWEEP) sweep(table, settings);
            Map<Integer, LeaderLog> found = logs.get();
            Optional<String> silence = topic.partitions().stream()
                    .filter(partition -> !found.containsKey(partition))
                    .findFirst()
                    .map(partition -> "the leader of partition " + partition + " does not respond");
            if (silence.isPresent() && !before.state().progress().hasBegun())
                return new Outcome(false, false, false, false, silence);
            Intake.Result intake = new Intake(node, table.keys(), topic, settings, before.state(), found).run();
            Optional<String> problem = intake.problem().or(() -> silence);
            boolean isBehind = intake.progress().lagIn(found.values()) > 0;
            // New files lack the tombstones, which must outlast the older records of other partitions.
            boolean mayReplaceFiles = !source.isLatest() || (!isBehind && problem.isEmpty());
            boolean hasNews = !intake.progress().equals(before.state().progress()) || !intake.decoding().equals(before.state().decoding());
 boolean converts = intake.decoding().conversion().isPresent();
            if (hasNews) {
                var append = new Job.Append(
                        intake.files(), intake.progress(), intake.decoding(), !hasAppendFailed);
                hasAppendFailed = true;
                version = table.apply(settings, append);
                hasAppendFailed = false;
            }
            intake.progress().requireContinuedBy(found.values());
            if (converts) version = table.apply(settings, new Job.Convert());
 if (mayReplaceFiles) version = table.apply(settings, new Job.Maintain());
            if (!hasNews && !converts && problem.isEmpty()) sweep(table, settings);
            return new Outcome(
                    !before.equals(version),
                    hasNews && before.state().progress().lagIn(found.values()) > 0,
                    isBehind && problem.isEmpty(), converts, problem);
        });
    }

    private void requireSameLog(TableState state, SourceTopic topic) {
        if (!state.topicId().equals(topic.id()))
            throw TableStopped.resumable("the topic was created again or restored, and the table has the records of the earlier one (topic id " + state.topicId() + ")");
        if (!node.allowsFormat2() && !state.reads(node.originOf(topic.id())))
            throw new TableStopped("it needs metadata version 9 to continue after a restore; finalize the upgrade");
    }

    /// After a failure, the next round begins with another sweep, so a table that lacks a file stays stopped.
    private void sweep(TableSession table, TableSettings settings) {
        roundsSinceSweep = ROUNDS_PER_SWEEP;
        version = table.apply(settings, new Job.Sweep());
        roundsSinceSweep = 0;
    }

    /// Returns the plan's effects.
    public List<String> resume(TableSettings settings, TableState.Source source, Function<TableState, ResumePlan> planner) {
        return inSession(settings.table(), source, table -> {
            if (table.version().isEmpty()) throw new Failure("the table has been dropped");
            TableState state = table.open(settings).state();
            ResumePlan plan = planner.apply(state);
            if (!plan.effects().isEmpty()) version = table.apply(settings, new Job.Append(List.of(), plan.progress(), state.decoding(), false));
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
            if (table == null || table.version().isEmpty() || !table.source().withTopicId(source.topicId()).equals(source)) {
                // A table of another topic is not taken from its committer.
                Optional<TableVersion> found = node.catalog().head(name).flatMap(Head::version);
                version = found.filter(known -> known.state().source().topic().equals(source.topic()))
                        .orElse(null);
                TableState.Source stored = found.map(known -> known.state().source()).orElse(source);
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
}

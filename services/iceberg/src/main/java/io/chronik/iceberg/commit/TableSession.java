package io.chronik.iceberg.commit;

import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.catalog.NodeStore;
import io.chronik.iceberg.catalog.StoreCatalog;
import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableState;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.iceberg.state.TableVersion;
import io.chronik.protocol.Failure;
import java.util.List;
import java.util.Optional;

/// One term of a table's committer. After any failure, begin another: that settles a commit whose outcome is unknown.
/// Not thread-safe.
final class TableSession {
    /// Iceberg rejects metadata whose times go back by a minute, so one commit from the future would stop the table.
    private static final long MAX_SKEW_MS = 25_000;

    private final CommitContext node;
    private final TableState.Source source;
    private final StoreCatalog.Term term;
    private final TableKeys keys;

    TableSession(CommitContext node, String table, TableState.Source source) {
        this.node = node;
        this.source = source;
        term = node.catalog().begin(table);
        keys = new TableKeys(node.catalog().store().url(), table, term.name());
        version().ifPresent(version -> version.state().source().require(source));
        if (version().isEmpty()) node.requireNowhereElse(table);
        // A new table would take them for orphans.
        if (term.head().isEmpty()
                && !node.catalog().store().list(keys.prefix() + "data/").isEmpty())
            throw new TableStopped(source.location() + " has data files, but iceberg/catalog/" + table
                    + " in the store has no commit; restore that directory, or move the files away");
    }

    TableKeys keys() {
        return keys;
    }

    TableState.Source source() {
        return source;
    }

    Optional<TableVersion> version() {
        return term.head().flatMap(Head::version);
    }

    /// The current version. The term is checked afterwards, so a change that builds on it precedes any successor's.
    TableVersion open(TableSettings settings) {
        TableVersion version =
                version().filter(known -> !known.isExternal()).orElseGet(() -> apply(settings, new Job.Open()));
        term.requireCurrent();
        return version;
    }

    TableVersion apply(TableSettings settings, Job.Action action) {
        Optional<Job.ExternalCatalog> external = node.externalCatalog();
        if (version()
                .filter(known -> known.isExternal() != external.isPresent())
                .isPresent())
            throw new TableStopped(
                    "the table is in another catalog than chronik.iceberg.catalog.url of this node says; restore that setting, or set "
                            + TableSettings.NAME + " to start another table");
        if (Math.abs(System.currentTimeMillis() - node.clock().nowMs()) > MAX_SKEW_MS)
            throw new Failure("the clock of the node that commits it is wrong");
        Job job = new Job.OnTable(
                keys,
                source,
                settings,
                external,
                version(),
                node.clock().retentionNowMs(),
                node.allowsFormat2(),
                action);
        TableVersion next = ((ChildCall.AtVersion) node.run(job)).version();
        if (!version().equals(Optional.of(next))) term.commit(new Head(source, Optional.of(next)));
        return next;
    }

    void drop(TableSettings settings, boolean isForced) {
        if (version().filter(TableVersion::isExternal).isPresent()) {
            if (node.externalCatalog().isPresent()) apply(settings, new Job.Drop(isForced));
            else if (!isForced)
                throw TableStopped.mayBeInUse(
                        "the table is in an external catalog, but chronik.iceberg.catalog.url is not set");
        }
        term.commit(new Head(source, Optional.empty()));
        NodeStore store = node.catalog().store();
        List<String> files = store.list(keys.prefix());
        // A successor's catalog may already have written files, whose names have no term.
        boolean hasSuccessor = !term.isCurrent();
        store.delete(files.stream()
                .filter(key -> !keys.isOfLaterTerm(key)
                        && !(hasSuccessor && TableKeys.termOf(key).isEmpty()))
                .toList());
    }
}

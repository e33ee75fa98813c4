package io.chronik.iceberg.node;

import io.chronik.iceberg.commit.CommitContext;
import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.Position;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableState;
import io.chronik.iceberg.state.TableVersion;
import io.chronik.replication.holds.Hold;
import io.chronik.replication.holds.HoldKind;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;

/// Keeps the records that a table lacks. Its committed head decides, so a new leader needs no handover. Thread-safe.
public final class TableHolds {
    private final CommitContext node;
    private final TableLogs leaders;

    /// Keyed by table. The partitions of one check share the request that is in flight.
    private final Map<String, CompletableFuture<Optional<TableState>>> asked = new ConcurrentHashMap<>();

    TableHolds(CommitContext node, TableLogs leaders) {
        this.node = node;
        this.leaders = leaders;
    }

    public CompletableFuture<List<Hold>> of(TopicIdPartition id, TableSettings settings) {
        String table = settings.table();
        var state = asked.computeIfAbsent(
                table,
                _ -> CompletableFuture.supplyAsync(
                        () -> node.catalog().head(table).flatMap(Head::version).map(TableVersion::state),
                        Thread::startVirtualThread));
        return state.whenComplete((_, _) -> asked.remove(table, state))
                .thenApplyAsync(
                        found -> found.map(known -> endOffset(known, id)).orElse(0L), Thread::startVirtualThread)
                .exceptionally(_ -> 0L)
                .completeOnTimeout(0L, 5, TimeUnit.SECONDS)
                .thenApply(offset -> List.of(Hold.from(HoldKind.ICEBERG_TABLE, table, offset)));
    }

    /// Below the table's end, a truncated log has other records.
    private long endOffset(TableState state, TopicIdPartition id) {
        Position position = state.progress().positions().get(id.partition());
        if (position == null || !state.reads(node.originOf(id.topicId()))) return 0;
        LeaderLog log = leaders.logs(id.topicId(), List.of(id.partition())).get(id.partition());
        return log == null || position.isAheadOf(log) ? 0 : position.endOffset();
    }
}

package io.chronik.sql.table.scan;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.protocol.Failure;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.columns.SqlTypes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.duckdb.DuckDBColumnType;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDataChunkWriter;
import org.duckdb.DuckDBFunctions;
import org.duckdb.DuckDBTableFunction;
import org.duckdb.DuckDBTableFunctionBindInfo;
import org.duckdb.DuckDBTableFunctionBuilder;
import org.duckdb.DuckDBTableFunctionCallInfo;
import org.duckdb.DuckDBTableFunctionInitInfo;

/// The table function of one query. Its argument is the number of a scan that was planned before, so SQL text cannot
/// make it read anything else.
public final class ScanFunction implements DuckDBTableFunction<ScanFunction.Scan, ScanFunction.Run, ScanWorker> {
    public static final String NAME = "chronik_scan";

    /// @param columns those of the `layout` that the query may use
    /// @param isSplit whether several threads may read one range
    public record Scan(
            SampledTopic topic,
            List<PartitionRange> ranges,
            List<ScanColumn> columns,
            ScanLayout layout,
            boolean isSplit,
            ScanCounters counters) {
        long offsets() {
            return PartitionRange.count(ranges);
        }
    }

    /// One execution of a scan. Its threads take the pieces in order.
    public record Run(Queue<PartitionRange> pieces) {}

    private final LogReads reads;
    private final List<Scan> scans = new CopyOnWriteArrayList<>();

    public ScanFunction(DuckDBConnection connection, LogReads reads) throws SQLException {
        this.reads = reads;
        try (DuckDBTableFunctionBuilder builder = DuckDBFunctions.tableFunction()) {
            builder.withName(NAME)
                    .withParameter(DuckDBColumnType.INTEGER)
                    .withProjectionPushdown()
                    .withFunction(this)
                    .register(connection);
        }
    }

    /// Plans a scan, and returns the SELECT that runs it.
    public String select(Scan scan) {
        scan.counters().offsetsPlanned.addAndGet(scan.offsets());
        scans.add(scan);
        StringJoiner sql = new StringJoiner(", ", "SELECT ", " FROM " + NAME + "(" + (scans.size() - 1) + ")");
        for (int i = 0; i < scan.columns().size(); i++) {
            ScanColumn column = scan.columns().get(i);
            sql.add(column.expression(rawName(i)) + " AS " + SqlNames.quoted(column.name()));
        }
        return sql.toString();
    }

    /// The type in which a table function hands over the column.
    public static DuckDBColumnType transportOf(ScanColumn column) {
        return switch (SqlTypes.transport(column.type())) {
            case BOOLEAN -> DuckDBColumnType.BOOLEAN;
            case BIGINT -> DuckDBColumnType.BIGINT;
            case DOUBLE -> DuckDBColumnType.DOUBLE;
            case VARCHAR -> DuckDBColumnType.VARCHAR;
        };
    }

    /// Qualified, because a field can have the same name.
    private static String rawName(int index) {
        return NAME + ".c" + index;
    }

    @Override
    public Scan bind(DuckDBTableFunctionBindInfo info) {
        Scan scan = scans.get(info.getParameter(0).getInt());
        for (int i = 0; i < scan.columns().size(); i++) {
            info.addResultColumn("c" + i, transportOf(scan.columns().get(i)));
        }
        info.setCardinality(scan.offsets(), false);
        return scan;
    }

    @Override
    public Run init(DuckDBTableFunctionInitInfo info) {
        Scan scan = info.getBindData();
        Queue<PartitionRange> pieces = new ConcurrentLinkedQueue<>();
        scan.ranges()
                .forEach(range -> pieces.addAll(scan.isSplit() ? scan.topic().split(range) : List.of(range)));
        info.setMaxThreads(Math.max(1, pieces.size()));
        return new Run(pieces);
    }

    @Override
    public ScanWorker localInit(DuckDBTableFunctionInitInfo info) {
        Scan scan = info.getBindData();
        List<ScanColumn> projected = new ArrayList<>();
        for (long i = 0; i < info.getColumnCount(); i++)
            projected.add(scan.columns().get((int) info.getColumnIndex(i)));
        return new ScanWorker(scan, projected);
    }

    @Override
    public long apply(DuckDBTableFunctionCallInfo info, DuckDBDataChunkWriter chunk) {
        try {
            return info.<ScanWorker>getLocalInitData()
                    .fill(info.<Run>getInitData().pieces(), chunk);
        } catch (Failure e) {
            reads.fail(e);
            throw e;
        }
    }
}

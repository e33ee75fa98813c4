package io.chronik.iceberg.files;

import io.chronik.base.Cap;
import io.chronik.iceberg.columns.Field;
import io.chronik.protocol.Failure;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.scan.ScanFunction;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.duckdb.DuckDBDataChunkWriter;
import org.duckdb.DuckDBTableFunction;
import org.duckdb.DuckDBTableFunctionBindInfo;
import org.duckdb.DuckDBTableFunctionCallInfo;
import org.duckdb.DuckDBTableFunctionInitInfo;
import org.jspecify.annotations.Nullable;

/// The table function through which DuckDB's threads take the rows of one file.
final class RowFunction implements DuckDBTableFunction<Batches, Batches, RowDecoder> {
    static final String NAME = "chronik_rows";

    private static final Cap MAX_THREADS = Cap.of("iceberg.job.threads", 4, 1);

    private final Batches batches;
    private final RowRules rules;
    private final List<ScanColumn> columns;
    private final DecodingFindings findings;
    private volatile @Nullable Failure failure;

    RowFunction(Batches batches, RowRules rules, DecodingFindings findings) {
        this.batches = batches;
        this.findings = findings;
        this.rules = rules;
        columns = RowDecoder.scanColumns(rules.columns(), field -> field.dataType(Field::label, (_, _) -> {}));
    }

    String select() {
        List<Field> fields = rules.columns().all();
        StringJoiner sql = new StringJoiner(", ", "SELECT ", " FROM " + NAME + "()");
        for (int i = 0; i < columns.size(); i++) {
            String raw = NAME + ".c" + i;
            String value = switch (i) {
                case RowDecoder.RAW, RowDecoder.RAW_KEY -> "from_base64(" + raw + ")";
                case RowDecoder.HEADERS ->
                    "CASE WHEN " + raw + " IS NULL THEN MAP {} ELSE "
                            + columns.get(i).expression(raw) + " END";
                default -> columns.get(i).expression(raw);
            };
            sql.add("(" + value + ")::" + fields.get(i).sqlType() + " AS "
                    + SqlNames.quoted(columns.get(i).name()));
        }
        return sql.toString();
    }

    /// Why the rows ended early. It says more than DuckDB's error.
    Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public Batches bind(DuckDBTableFunctionBindInfo info) {
        for (int i = 0; i < columns.size(); i++)
            info.addResultColumn("c" + i, ScanFunction.transportOf(columns.get(i)));
        return batches;
    }

    @Override
    public Batches init(DuckDBTableFunctionInitInfo info) {
        info.setMaxThreads(MAX_THREADS.limit(Runtime.getRuntime().availableProcessors()));
        return batches;
    }

    @Override
    public RowDecoder localInit(DuckDBTableFunctionInitInfo info) {
        return new RowDecoder(batches, rules, findings);
    }

    @Override
    public long apply(DuckDBTableFunctionCallInfo info, DuckDBDataChunkWriter chunk) {
        try {
            return info.<RowDecoder>getLocalInitData().fill(chunk);
        } catch (Failure e) {
            failure = e;
            throw e;
        }
    }
}

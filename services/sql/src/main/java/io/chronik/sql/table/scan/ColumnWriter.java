package io.chronik.sql.table.scan;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.RecordCursor;
import io.chronik.schemas.DataType;
import io.chronik.sql.table.columns.NestedConverter;
import io.chronik.sql.table.columns.ScalarConverter;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.columns.SqlTypes;
import io.chronik.sql.table.columns.TopicShape;
import io.chronik.sql.table.json.MemberPositions;
import io.chronik.sql.table.scan.ProblemCounter.Problem;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.duckdb.DuckDBWritableVector;
import org.jspecify.annotations.Nullable;

/// Fills the vectors of one column, and counts the values that do not fit. Not thread-safe.
final class ColumnWriter {
    /// Widening takes a lock, and usually one value is enough.
    private static final int MAX_WIDENINGS = 1_000;

    private final ScanColumn column;
    private final DataType type;
    private final SqlTypes.Transport transport;
    private final boolean isScalar;
    private final int memberIndex;
    private final byte[] absent;
    private final TopicShape shape;
    private final ScalarConverter scalars = new ScalarConverter();
    private final NestedConverter nested = new NestedConverter();
    private final List<Problem> mismatches = new ArrayList<>();
    private final String mismatchReason;
    private int widenings;
    private @Nullable DuckDBWritableVector vector;
    private byte @Nullable [][] texts;

    /// @param memberIndex of a field in [RecordJson#members]
    ColumnWriter(ScanColumn column, int memberIndex, TopicShape shape) {
        this.column = column;
        this.memberIndex = memberIndex;
        this.shape = shape;
        type = column.type();
        transport = SqlTypes.transport(type);
        isScalar = type instanceof DataType.Scalar || type instanceof DataType.Decimal;
        absent = "null".getBytes(StandardCharsets.UTF_8);
        mismatchReason = isScalar ? column.sqlType() : "the nested type";
    }

    ScanColumn.Origin origin() {
        return column.origin();
    }

    void begin(DuckDBWritableVector target) {
        vector = target;
        if (transport == SqlTypes.Transport.VARCHAR) texts = new byte[(int) target.rowCount()][];
    }

    void setNull(int row) {
        if (texts == null) vector().setNull(row);
    }

    void setLong(int row, long value) {
        vector().setLong(row, value);
    }

    void setBoolean(int row, boolean value) {
        vector().setBoolean(row, value);
    }

    void setText(int row, byte @Nullable [] text) {
        if (text != null) Objects.requireNonNull(texts)[row] = text;
    }

    void setMember(int row, RecordCursor record, RecordJson json) {
        MemberPositions members = json.members();
        if (!members.has(memberIndex)) set(row, record, absent, 0, absent.length);
        else if (set(row, record, json.array(), members.start(memberIndex), members.end(memberIndex))) widen(json);
    }

    void setWhole(int row, RecordCursor record, RecordJson json) {
        if (set(row, record, json.array(), json.start(), json.end())) widen(json);
    }

    /// Returns whether the value needs a wider type.
    private boolean set(int row, RecordCursor record, byte[] in, int start, int end) {
        if (in[start] == 'n') {
            setNull(row);
            return false;
        }
        if (!isScalar) {
            setText(row, nested.convert(type, in, start, end));
            if (nested.mismatches() > 0) addMismatches(record, nested.mismatches());
            return nested.isTooWide();
        }
        ScalarConverter.Fit fit = scalars.convert(type, in, start, end);
        if (fit != ScalarConverter.Fit.FITS) {
            setNull(row);
            addMismatches(record, 1);
            return fit == ScalarConverter.Fit.TOO_WIDE;
        }
        switch (transport) {
            case BOOLEAN -> setBoolean(row, scalars.longValue() != 0);
            case BIGINT -> setLong(row, scalars.longValue());
            case DOUBLE -> vector().setDouble(row, scalars.doubleValue());
            case VARCHAR -> setText(row, scalars.text());
        }
        return type == DataType.Scalar.UNKNOWN;
    }

    private void addMismatches(RecordCursor record, int count) {
        mismatches.add(new Problem(record.partition(), record.offset(), count, mismatchReason));
    }

    private void widen(RecordJson json) {
        if (widenings == MAX_WIDENINGS) return;
        widenings++;
        shape.widen(json.array(), json.start(), json.end());
    }

    void finish(int rows, OffsetRange done, ScanCounters counters) {
        if (texts != null) vector().setStringUtf8Batch(0, rows == texts.length ? texts : Arrays.copyOf(texts, rows));
        texts = null;
        if (!mismatches.isEmpty()) counters.mismatches(column.name()).add(done, mismatches);
        mismatches.clear();
    }

    private DuckDBWritableVector vector() {
        return Objects.requireNonNull(vector);
    }
}

package io.chronik.sql.table.scan;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.schemas.DataType;
import io.chronik.sql.table.columns.NestedConverter;
import io.chronik.sql.table.columns.ScalarConverter;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.columns.SqlTypes;
import io.chronik.sql.table.json.JsonNumbers;
import io.chronik.sql.table.json.JsonStrings;
import io.chronik.sql.table.json.MemberPositions;
import io.chronik.sql.table.scan.ProblemCounter.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.duckdb.ChronikVector;
import org.duckdb.DuckDBWritableVector;
import org.jspecify.annotations.Nullable;

/// Fills the vectors of one column, and counts the values that do not fit. Without a vector, it only checks them. Not
/// thread-safe.
public final class ColumnWriter {

    private final ScanColumn column;
    private final DataType type;
    private final SqlTypes.Transport transport;
    private final boolean isScalar;
    private final int memberIndex;
    private final ScalarConverter scalars = new ScalarConverter();
    private final NestedConverter nested;
    private final List<Problem> mismatches = new ArrayList<>();
    private final String mismatchReason;
    private boolean isBeyondDouble;
    private @Nullable ChronikVector vector;

    /// @param memberIndex of a field in [TypedValues#members]
    ColumnWriter(ScanColumn column, int memberIndex) {
        this(column, memberIndex, new NestedConverter());
    }

    public ColumnWriter(ScanColumn column, int memberIndex, NestedConverter nested) {
        this.nested = nested;
        this.column = column;
        this.memberIndex = memberIndex;
        type = column.type();
        transport = SqlTypes.transport(type);
        isScalar = type instanceof DataType.Scalar || type instanceof DataType.Decimal;
        mismatchReason = isScalar ? column.sqlType() : "the nested type";
    }

    public ScanColumn.Origin origin() {
        return column.origin();
    }

    public int memberIndex() {
        return memberIndex;
    }

    public void begin(DuckDBWritableVector target) {
        vector = new ChronikVector(target);
    }

    public void setNull(int row) {
        if (transport != SqlTypes.Transport.VARCHAR && vector != null) vector.setNull(row);
    }

    public void setLong(int row, long value) {
        vector().setLong(row, value);
    }

    public void setBoolean(int row, boolean value) {
        vector().setBoolean(row, value);
    }

    public void setText(int row, byte @Nullable [] text) {
        if (text != null && vector != null) vector.setText(row, text, 0, text.length);
    }

    /// Returns false if the value does not fit.
    boolean setMember(int row, CommittedRecords record, MemberPositions members, byte[] in) {
        return copyMember(row, members, in) || convertMember(row, record, members, in);
    }

    /// Sets a member that is absent, or [plain][MemberPositions#isPlain] and of the column's type. Returns false for
    /// any other, which needs [#convertMember].
    public boolean copyMember(int row, MemberPositions members, byte[] in) {
        if (!members.has(memberIndex)) {
            setNull(row);
            return true;
        }
        return members.isPlain(memberIndex) && setPlain(row, in, members.start(memberIndex), members.end(memberIndex));
    }

    /// Returns false if the value does not fit.
    public boolean convertMember(int row, CommittedRecords record, MemberPositions members, byte[] in) {
        return set(row, record, in, members.start(memberIndex), members.end(memberIndex));
    }

    /// Returns false if the value needs a conversion.
    private boolean setPlain(int row, byte[] in, int start, int end) {
        boolean isString = in[start] == '"';
        if (type != (isString ? DataType.Scalar.STRING : DataType.Scalar.LONG)) return false;
        if (vector == null) return true;
        if (isString) vector.setText(row, in, start + 1, end - 1);
        else vector.setLong(row, JsonNumbers.ofPlain(in, start, end));
        return true;
    }

    /// Returns false if the value does not fit.
    public boolean set(int row, CommittedRecords record, byte[] in, int start, int end) {
        if (in[start] == 'n') {
            setNull(row);
            return true;
        }
        if (type == DataType.Scalar.STRING && JsonStrings.isPlain(in, start, end)) return setPlain(row, in, start, end);
        if (!isScalar || type == DataType.Scalar.ANY) isBeyondDouble |= JsonNumbers.hasLongFraction(in, start, end);
        if (!isScalar) {
            setText(row, nested.convert(type, in, start, end));
            if (nested.mismatches() > 0) addMismatches(record, nested.mismatches());
            return nested.mismatches() == 0;
        }
        if (!scalars.convert(type, in, start, end)) {
            if (vector != null && nested.truncatesNanos() && scalars.convertWithoutNanos(type, in, start, end))
                setLong(row, scalars.longValue());
            else setNull(row);
            addMismatches(record, 1);
            return false;
        }
        if (vector == null) return true;
        switch (transport) {
            case BOOLEAN -> setBoolean(row, scalars.longValue() != 0);
            case BIGINT -> {
                isBeyondDouble |= !JsonNumbers.isDouble(scalars.longValue());
                setLong(row, scalars.longValue());
            }
            case DOUBLE -> vector().setDouble(row, scalars.doubleValue());
            case VARCHAR -> setText(row, scalars.text());
        }
        return true;
    }

    /// A key or a value, which a query can parse as JSON.
    void setDocument(int row, byte @Nullable [] text) {
        if (text != null) isBeyondDouble |= JsonNumbers.hasLongFraction(text, 0, text.length);
        setText(row, text);
    }

    private void addMismatches(CommittedRecords record, int count) {
        mismatches.add(new Problem(record.partition(), record.offset(), count, mismatchReason));
    }

    public void finish(int rows, PartitionRange done, ScanCounters counters) {
        if (vector != null) vector.finish();
        vector = null;
        if (!mismatches.isEmpty()) counters.mismatches(column.name()).add(done, mismatches);
        mismatches.clear();
        if (isBeyondDouble) counters.beyondDoubleColumns.add(column.name());
    }

    private ChronikVector vector() {
        return Objects.requireNonNull(vector);
    }
}

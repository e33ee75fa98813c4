package org.duckdb;

import io.chronik.base.Cap;
import io.chronik.base.Invariant;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/// Writes into the memory of a vector, in the layout of DuckDB's C API. The driver's own setters take a lock for each
/// number, and an array for each text. A row is NULL until it is set. It is valid during one call of a table function,
/// and is in the driver's package like [ChronikDriverGaps]. Not thread-safe.
///
///     a text of up to 12 bytes: length int32 | bytes, padded with zeros
///     a longer text:            length int32 | first 4 bytes | pointer into the vector's heap
public final class ChronikVector {
    private static final int TEXT_BYTES = 16;
    private static final int MAX_INLINE_BYTES = 12;
    private static final int POINTER = 8;
    private static final Cap MAX_PENDING_BYTES = Cap.of("sql.vector.text.bytes", 32 << 10, 1);

    /// DuckDB exists only for little-endian processors.
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final VarHandle REFERENCE = field("vectorRef");
    private static final VarHandle DATA = field("data");
    private static final VarHandle VALIDITY = field("validity");

    private final DuckDBColumnType type;
    private final ByteBuffer reference;
    private final ByteBuffer data;
    private final ByteBuffer validity;
    private final long[] validRows;

    // The longer texts that have no pointer yet, one after the other, and their rows.
    private byte[] pending = {};
    private int pendingBytes;
    private int[] pendingRows = {};
    private int pendingCount;

    public ChronikVector(DuckDBWritableVector vector) {
        type = vector.getType();
        reference = (ByteBuffer) REFERENCE.get(vector);
        data = (ByteBuffer) DATA.get(vector);
        validity = (ByteBuffer) VALIDITY.get(vector);
        validRows = new long[Math.ceilDiv((int) vector.rowCount(), Long.SIZE)];
    }

    public void setNull(int row) {
        validRows[row >>> 6] &= ~(1L << row);
    }

    public void setBoolean(int row, boolean value) {
        setValid(row, DuckDBColumnType.BOOLEAN);
        data.put(row, (byte) (value ? 1 : 0));
    }

    public void setLong(int row, long value) {
        setValid(row, DuckDBColumnType.BIGINT);
        data.putLong(row * Long.BYTES, value);
    }

    public void setDouble(int row, double value) {
        setValid(row, DuckDBColumnType.DOUBLE);
        data.putDouble(row * Double.BYTES, value);
    }

    /// Copies the bytes, which must be valid UTF-8.
    public void setText(int row, byte[] in, int start, int end) {
        setValid(row, DuckDBColumnType.VARCHAR);
        if (pendingCount > 0 && row <= pendingRows[pendingCount - 1]) flush();
        int length = end - start;
        data.putLong(row * TEXT_BYTES, length | (word(in, start, end) << Integer.SIZE));
        if (length <= MAX_INLINE_BYTES) data.putLong(row * TEXT_BYTES + POINTER, word(in, start + Integer.BYTES, end));
        else addPending(row, in, start, length);
    }

    /// Call it before the table function returns.
    public void finish() {
        if (pendingCount > 0) flush();
        for (int i = 0; i < validRows.length; i++) validity.putLong(i * Long.BYTES, validRows[i]);
    }

    private void setValid(int row, DuckDBColumnType written) {
        Invariant.check(type == written, "a value does not have the type of its vector");
        validRows[row >>> 6] |= 1L << row;
    }

    /// Up to eight bytes, padded with zeros.
    private static long word(byte[] in, int start, int end) {
        int length = Math.min(Long.BYTES, end - start);
        if (length <= 0) return 0;
        if (start <= in.length - Long.BYTES)
            return (long) LONGS.get(in, start) & (-1L >>> (Long.SIZE - Byte.SIZE * length));
        long word = 0;
        for (int i = 0; i < length; i++) word |= (in[start + i] & 0xFFL) << (Byte.SIZE * i);
        return word;
    }

    private void addPending(int row, byte[] in, int start, int length) {
        if (length > pending.length - pendingBytes) pending = Arrays.copyOf(pending, 2 * pendingBytes + length);
        if (pendingCount == pendingRows.length) pendingRows = Arrays.copyOf(pendingRows, 2 * pendingCount + 8);
        System.arraycopy(in, start, pending, pendingBytes, length);
        pendingBytes += length;
        pendingRows[pendingCount++] = row;
        if (MAX_PENDING_BYTES.isReachedBy(pendingBytes)) flush();
    }

    /// DuckDB copies the pending texts to the vector's heap as one text of their first row. Each row then points to its
    /// part of that.
    private void flush() {
        int first = pendingRows[0] * TEXT_BYTES;
        int firstLength = data.getInt(first);
        data.putInt(first, 0);
        DuckDBBindings.duckdb_vector_assign_string_elements(
                reference, pendingRows[0], pending, new long[] {pendingBytes}, pendingBytes);
        Invariant.check(data.getInt(first) == pendingBytes, "DuckDB has not stored a text");
        data.putInt(first, firstLength);
        long address = data.getLong(first + POINTER);
        for (int i = 0; i < pendingCount; i++) {
            data.putLong(pendingRows[i] * TEXT_BYTES + POINTER, address);
            address += data.getInt(pendingRows[i] * TEXT_BYTES);
        }
        pendingBytes = 0;
        pendingCount = 0;
    }

    private static VarHandle field(String name) {
        try {
            return MethodHandles.privateLookupIn(DuckDBWritableVector.class, MethodHandles.lookup())
                    .findVarHandle(DuckDBWritableVector.class, name, ByteBuffer.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of DuckDB's driver has no field " + name + " in its vectors", e);
        }
    }
}

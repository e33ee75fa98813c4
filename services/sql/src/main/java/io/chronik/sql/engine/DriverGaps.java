package io.chronik.sql.engine;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.concurrent.locks.Lock;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBConnection;

/// Two methods that DuckDB's driver has, but does not make public.
final class DriverGaps {
    private static final Method CHECK_ERROR = find(DuckDBChunkedResult.class, "checkError");
    private static final Method INTERRUPT = find(DuckDBConnection.class, "interrupt");

    private DriverGaps() {}

    private static Method find(Class<?> type, String name) {
        try {
            Method method = type.getDeclaredMethod(name);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException e) {
            throw new LinkageError("this version of DuckDB's driver is not supported", e);
        }
    }

    /// The driver's own `nextChunk` reports an error as the end of the result. Its `ResultSet` does not, but copies
    /// 2,048 rows to the heap at once, whatever their size.
    static boolean nextChunk(DuckDBChunkedResult result) throws SQLException {
        if (result.nextChunk()) return true;
        call(CHECK_ERROR, result);
        return false;
    }

    /// `Statement.cancel` does nothing while a streamed result is being fetched. This does nothing while a
    /// statement is being prepared.
    static void interrupt(DuckDBConnection connection) throws SQLException {
        // The driver wants this lock held, so that the connection cannot close meanwhile.
        Lock lock = lockOf(connection);
        if (!lock.tryLock()) return;
        try {
            call(INTERRUPT, connection);
        } finally {
            lock.unlock();
        }
    }

    private static Lock lockOf(DuckDBConnection connection) {
        try {
            Field field = DuckDBConnection.class.getDeclaredField("connRefLock");
            field.setAccessible(true);
            return (Lock) field.get(connection);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of DuckDB's driver is not supported", e);
        }
    }

    private static void call(Method method, Object target) throws SQLException {
        try {
            method.invoke(target);
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e);
        }
    }
}

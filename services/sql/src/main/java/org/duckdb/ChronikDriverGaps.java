package org.duckdb;

import java.sql.SQLException;

/// Two methods that DuckDB's driver has, but does not make public. It is in the driver's package, and must have the
/// driver's class loader, to reach them.
public final class ChronikDriverGaps {
    private ChronikDriverGaps() {}

    /// The driver's own `nextChunk` reports an error as the end of the result. Its `ResultSet` does not, but copies
    /// 2,048 rows to the heap at once, whatever their size.
    public static boolean nextChunk(DuckDBChunkedResult result) throws SQLException {
        if (result.nextChunk()) return true;
        result.checkError();
        return false;
    }

    /// `Statement.cancel` does nothing while a streamed result is being fetched. This does nothing while a
    /// statement is being prepared.
    public static void interrupt(DuckDBConnection connection) throws SQLException {
        // The driver wants this lock held, so that the connection cannot close meanwhile.
        if (!connection.connRefLock.tryLock()) return;
        try {
            connection.interrupt();
        } finally {
            connection.connRefLock.unlock();
        }
    }
}

package io.chronik.postgres.session;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;

/// The estimated heap that all sessions of a port may take for messages, statements, results and savepoints.
/// Thread-safe.
public final class SessionMemory {
    /// Enough to parse and bind the largest message.
    private static final long MIN_BYTES = 48 << 20;

    /// A part of each account, so that short statements still run when other sessions have taken everything.
    private static final long UNCOUNTED_BYTES = 64 << 10;

    private final long limitBytes;

    /// Guarded by this object's monitor.
    private long usedBytes;

    public SessionMemory(long heapBytes) {
        limitBytes = Math.max(MIN_BYTES, heapBytes / 8);
    }

    Account newAccount() {
        return new Account();
    }

    private synchronized void change(long bytes) {
        if (usedBytes + bytes > limitBytes)
            throw new PgError(
                    SqlState.OUT_OF_MEMORY,
                    "the sessions of this port would need more than their " + (limitBytes >> 20)
                            + " MiB for statements, parameters and results; close prepared statements and cursors,"
                            + " try again later, or give the node a larger heap");
        usedBytes += bytes;
    }

    /// What one session holds for one purpose. One thread uses it, and sets it to 0 in the end.
    final class Account {
        private long heldBytes;

        /// @throws PgError if it cannot grow, and then nothing has changed
        void set(long bytes) {
            change(Math.max(bytes, UNCOUNTED_BYTES) - Math.max(heldBytes, UNCOUNTED_BYTES));
            heldBytes = bytes;
        }

        void add(long bytes) {
            set(heldBytes + bytes);
        }
    }
}

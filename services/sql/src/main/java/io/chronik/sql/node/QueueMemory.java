package io.chronik.sql.node;

import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlQuery;
import java.util.Collection;
import java.util.Optional;

/// Limits the node's heap that the text and parameters of waiting and running queries take.
record QueueMemory(long heapBytes) {
    private static final long MIN_BYTES = 32 << 20;
    private static final long PARAMETER_BYTES = 128;

    /// A query up to this size needs only a place in the queue.
    private static final long SMALL_BYTES = 128 << 10;

    static long sizeBytes(SqlQuery query) {
        long length = (long) query.text().length() + query.timeZone().orElse("").length();
        for (SqlQuery.Argument parameter : query.parameters()) {
            length += parameter.type().orElse("").length();
            length += parameter.text().orElse("").length();
        }
        return 2 * length + PARAMETER_BYTES * query.parameters().size();
    }

    /// @param admitted the sizes of the other queries
    Optional<SqlError> rejection(long sizeBytes, Collection<Long> admitted) {
        long limitBytes = Math.max(MIN_BYTES, heapBytes / 16);
        long usedBytes = admitted.stream().mapToLong(Long::longValue).sum();
        if (sizeBytes <= SMALL_BYTES || usedBytes + sizeBytes <= limitBytes) return Optional.empty();
        String limit = "the text and parameters of all queries may take " + (limitBytes >> 20) + " MiB of heap";
        return Optional.of(
                sizeBytes > limitBytes
                        ? new SqlError(SqlError.Kind.NOT_SUPPORTED, "the query is too long: " + limit + "; shorten it")
                        : new SqlError(SqlError.Kind.BUSY, "this node is busy: " + limit + "; try again"));
    }
}

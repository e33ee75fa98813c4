package io.chronik.iceberg.files;

import io.chronik.admin.scan.RecordCursor;
import io.chronik.sql.table.scan.TopicSchemas;
import org.jspecify.annotations.Nullable;

/// The records for one file. Thread-safe. A batch that was handed out must be read to its end.
interface Batches {
    /// Null at the end.
    @Nullable
    Batch next();

    /// Used by one thread.
    interface Batch {
        /// Moves [#record] on, and returns false if there is none.
        boolean next();

        /// Has the key and the value.
        RecordCursor record();

        int partition();

        long offset();

        long timestampMs();

        byte @Nullable [] key(TopicSchemas schemas);

        /// A JSON object, or null for none.
        byte @Nullable [] headers();

        /// The `_error` of the row that the record was read back from. Null if it had none, or comes from the log.
        @Nullable
        String formerError();
    }
}

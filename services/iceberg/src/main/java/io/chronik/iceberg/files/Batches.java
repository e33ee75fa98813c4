package io.chronik.iceberg.files;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.sql.table.columns.ValueSchema;
import io.chronik.sql.table.scan.TopicSchemas;
import java.util.Optional;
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
        CommittedRecords record();

        int partition();

        long offset();

        long timestampMs();

        byte @Nullable [] key(TopicSchemas schemas);

        /// A JSON object, or null for none.
        byte @Nullable [] headers();

        /// The row that the record was read back from. Null if it comes from the log.
        default @Nullable StoredRow stored() {
            return null;
        }
    }

    /// A row whose record has a value only if the row has kept the raw bytes.
    interface StoredRow {
        /// Empty if it had none.
        String error();

        byte @Nullable [] shown();

        boolean isTombstone();

        /// Whether that value is what its columns had before a conversion, and not the record's bytes.
        boolean hasFormerColumns();

        /// What its typed columns have, as later schema versions read it. Null if no value was decoded.
        @Nullable
        Restored restore();
    }

    /// @param former the columns' JSON, if the later versions lose a part of it
    record Restored(TypedValue value, Optional<String> former) {}

    /// @param hasFields false if it is in one column
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record TypedValue(ValueFormat format, ValueSchema schema, boolean hasFields, byte[] json, int start, int end) {}
}

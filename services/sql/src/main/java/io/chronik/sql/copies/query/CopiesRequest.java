package io.chronik.sql.copies.query;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.api.history.LogFacts;
import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import io.chronik.sql.copies.plan.CopyFile;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// What the child of a query asks its node, in the name of the query's principal.
public sealed interface CopiesRequest {
    Extension<CopiesRequest, Found> EXTENSION =
            new Extension<>(Tags.PARQUET_COPIES, "Parquet copies", CopiesRequest.class, Found.class);

    Uuid topicId();

    /// Asks for the files in these ranges that are intact and match the leaders' logs.
    record FindCopies(Uuid topicId, List<PartitionRange> ranges) implements CopiesRequest {}

    /// Reports that a file lacks a column, so that the node looks at the topic's columns again.
    record CheckColumns(Uuid topicId) implements CopiesRequest {}

    record DescribeLogs(Uuid topicId, List<Integer> partitions) implements CopiesRequest {}

    /// @param logs for [DescribeLogs]
    record Found(List<Entry> files, Optional<List<LogFacts>> logs) {
        public static final Found NONE = new Found(List.of());

        public Found(List<Entry> files) {
            this(files, Optional.empty());
        }
    }

    /// @param modifiedNs the file's modification time when its checksum was verified
    record Entry(int partition, CopyFile file, long modifiedNs) {}
}

package io.chronik.iceberg.call;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.api.child.ChildAccess;
import io.chronik.api.child.ChildProtocol;
import io.chronik.iceberg.state.RowDecoding;
import io.chronik.iceberg.state.TableVersion;
import io.chronik.objectstore.ObjectStore;
import io.chronik.sql.copies.query.IcebergFiles;
import io.chronik.sql.protocol.QueryLimits;
import io.chronik.sql.table.IcebergUse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A node starts a job, and then makes the job's calls to the store until it ends.
public sealed interface ChildCall {
    ChildProtocol<ChildCall, Reply> PROTOCOL = new ChildProtocol<>(ChildCall.class, Reply.class);

    long jobId();

    /// @param roomBytes about how much its temporary files may take, apart from those that DuckDB spills
    record Start(long jobId, ChildAccess access, QueryLimits limits, long roomBytes, Job job) implements ChildCall {}

    /// @param result of the last [NeedsStore]; empty if that has failed
    record Continue(long jobId, Optional<ObjectStore.Listing> result) implements ChildCall {}

    sealed interface Reply {}

    record NeedsStore(StoreCall call) implements Reply {}

    record FileWritten(Written written) implements Reply {}

    record Surveyed(RowDecoding decoding) implements Reply {}

    record LastFound(boolean isThere) implements Reply {}

    record AtVersion(TableVersion version) implements Reply {}

    /// @param sizesBytes of the files, by their keys
    /// @param ranges no other file has rows in them
    record FilesListed(Map<String, Long> sizesBytes, List<PartitionRange> ranges) implements Reply {}

    /// @param spans for each partition, from its first row to its last
    /// @param inexact they include all rows that a query could read differently from the log
    record FileInspected(
            List<IcebergFiles.CoveredRange> spans, List<PartitionRange> inexact, Set<IcebergUse.WriterSchema> schemas)
            implements Reply {}

    record Failed(String reason, boolean stopsTable) implements Reply {}
}

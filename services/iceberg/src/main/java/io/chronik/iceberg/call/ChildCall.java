package io.chronik.iceberg.call;

import io.chronik.api.child.ChildProtocol;
import io.chronik.api.child.ClusterAccess;
import io.chronik.iceberg.state.Decoding;
import io.chronik.iceberg.state.TableVersion;
import io.chronik.objectstore.ObjectStore;
import io.chronik.sql.protocol.QueryLimits;
import java.util.Optional;

/// A node starts a job, and then makes the job's calls to the store until it ends.
public sealed interface ChildCall {
    ChildProtocol<ChildCall, Reply> PROTOCOL = new ChildProtocol<>(ChildCall.class, Reply.class);

    long jobId();

    record Start(long jobId, ClusterAccess access, QueryLimits limits, Job job) implements ChildCall {}

    /// @param result of the last [NeedsStore]; empty if that has failed
    record Continue(long jobId, Optional<ObjectStore.Listing> result) implements ChildCall {}

    sealed interface Reply {}

    record NeedsStore(StoreCall call) implements Reply {}

    record FileWritten(Written written) implements Reply {}

    record Surveyed(Decoding decoding) implements Reply {}

    record AtVersion(TableVersion version) implements Reply {}

    record Failed(String reason, boolean stopsTable) implements Reply {}
}

package io.chronik.iceberg.commit;

import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.call.Written;
import io.chronik.iceberg.catalog.StoreCatalog;
import io.chronik.iceberg.state.LogOrigin;
import io.chronik.replication.WallClock;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// What a committer uses of its node and the cluster. Thread-safe. Methods block, and may throw a `Failure`.
public interface CommitContext {
    StoreCatalog catalog();

    /// Throws `TableStopped` if a new table of this name could be the second one, in another store.
    void requireNowhereElse(String table);

    Optional<Job.ExternalCatalog> externalCatalog();

    WallClock clock();

    LogOrigin originOf(Uuid topicId);

    /// Whether all nodes understand format 2 of a table's state, and always will.
    boolean allowsFormat2();

    /// Runs a job on this node.
    ChildCall.Reply run(Job job);

    /// Has each leader write a file with its own partitions. A leader's failure is one of the results.
    List<Written> write(Write write);
}

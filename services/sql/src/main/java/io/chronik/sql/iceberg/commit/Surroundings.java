package io.chronik.sql.iceberg.commit;

import io.chronik.replication.WallClock;
import io.chronik.sql.iceberg.call.ChildCall;
import io.chronik.sql.iceberg.call.Job;
import io.chronik.sql.iceberg.call.Write;
import io.chronik.sql.iceberg.call.Written;
import io.chronik.sql.iceberg.catalog.StoreCatalog;
import java.util.List;
import java.util.Optional;

/// What a committer uses of its node and the cluster. Thread-safe. Methods block, and may throw a `Failure`.
public interface Surroundings {
    StoreCatalog catalog();

    Optional<Job.ExternalCatalog> externalCatalog();

    WallClock clock();

    /// Runs a job on this node.
    ChildCall.Reply run(Job job);

    /// Has each leader write a file with its own partitions. A leader's failure is one of the results.
    List<Written> write(Write write);
}

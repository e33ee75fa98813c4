package io.chronik.queues.session;

import java.util.Collection;
import org.apache.kafka.common.requests.ApiError;

/// The outcome of a [ShareCall].
public sealed interface ShareResult {
    record Served(int lockDurationMs, Collection<PartitionResult> partitions) implements ShareResult {}

    /// The request has had no effect.
    record Rejected(ApiError error) implements ShareResult {}
}

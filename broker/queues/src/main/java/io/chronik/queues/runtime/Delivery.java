package io.chronik.queues.runtime;

import io.chronik.queues.partition.AcquiredRange;
import java.util.List;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.requests.ApiError;

/// The result of a [Claim].
public sealed interface Delivery {
    Delivery NOTHING = new Nothing();

    /// The receiver must put `records` into a response, which closes their slice.
    record Acquired(BaseRecords records, List<AcquiredRange> ranges) implements Delivery {
        public long count() {
            long count = 0;
            for (AcquiredRange range : ranges) count += range.count();
            return count;
        }
    }

    /// The share partition tells its waiters when that may have changed.
    record Nothing() implements Delivery {}

    record Failed(ApiError error) implements Delivery {}
}

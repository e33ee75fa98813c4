package io.chronik.queues.session;

import io.chronik.partitions.fetch.FetchLimits;
import io.chronik.queues.runtime.PartitionId;
import java.util.List;

/// What a ShareFetch request asks for, apart from its acknowledgements.
///
/// @param added the partitions that it names, which join the session unless they are in it
/// @param recordLimit whether `maxRecords` is strict (KIP-1206)
/// @param renewsOnly whether it carries renewals, and so fetches nothing (KIP-1222)
public record ShareFetchTerms(
        List<PartitionId> added,
        List<PartitionId> forgotten,
        FetchLimits limits,
        int maxRecords,
        int batchSize,
        boolean recordLimit,
        boolean renewsOnly) {}

package io.chronik.queues.runtime;

/// What a member asks of one share partition.
///
/// @param recordLimit whether `maxRecords` is strict (KIP-1206); otherwise whole batches are acquired
/// @param atLeastOneBatch whether the first batch may exceed `maxBytes`, because the response is still empty
public record Claim(
        String memberId, int maxRecords, int batchSize, boolean recordLimit, int maxBytes, boolean atLeastOneBatch) {}

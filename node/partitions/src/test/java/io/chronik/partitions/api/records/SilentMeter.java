package io.chronik.partitions.api.records;

/// Counts nothing.
public final class SilentMeter implements ProduceMeter, FetchMeter {
    @Override
    public void onProduced(String topic, int batches, int failed, long sizeBytes) {}

    @Override
    public void onFetched(String topic, int partitions, long bytes) {}

    @Override
    public void onFetchFailed(String topic) {}
}

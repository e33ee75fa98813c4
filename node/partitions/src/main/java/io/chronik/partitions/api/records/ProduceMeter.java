package io.chronik.partitions.api.records;

/// Receives metrics of produced batches. Called on partition lanes, so it must be cheap and take no locks.
public interface ProduceMeter {
    /// One request had `batches` batches for `topic`, of which `failed` failed. `sizeBytes` is the size of the others.
    void onProduced(String topic, int batches, int failed, long sizeBytes);
}

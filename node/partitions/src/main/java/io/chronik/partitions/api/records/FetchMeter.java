package io.chronik.partitions.api.records;

/// Receives metrics of consumer fetches. Called on event loops, so it must be cheap and take no locks.
public interface FetchMeter {
    FetchMeter NONE = new FetchMeter() {
        @Override
        public void onFetched(String topic, int partitions, long sizeBytes) {}

        @Override
        public void onFetchFailed(String topic) {}
    };

    /// `partitions` of the topic have returned records in one response, `sizeBytes` in total.
    void onFetched(String topic, int partitions, long sizeBytes);

    void onFetchFailed(String topic);
}

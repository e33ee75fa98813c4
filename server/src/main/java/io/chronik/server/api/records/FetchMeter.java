package io.chronik.server.api.records;

/// Receives metrics of consumer fetches. Called on event loops, so it must be cheap and take no locks.
public interface FetchMeter {
    FetchMeter NONE = new FetchMeter() {
        @Override
        public void onFetched(String topic, int sizeBytes) {}

        @Override
        public void onFetchFailed(String topic) {}
    };

    void onFetched(String topic, int sizeBytes);

    void onFetchFailed(String topic);
}

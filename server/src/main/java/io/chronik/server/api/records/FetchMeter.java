package io.chronik.server.api.records;

/// Counts what consumers take. Called on event loops: cheap, no locks.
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

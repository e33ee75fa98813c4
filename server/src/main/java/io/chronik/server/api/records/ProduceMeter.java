package io.chronik.server.api.records;

/// Receives metrics of produced batches. Called on partition lanes, so it must be cheap and take no locks.
public interface ProduceMeter {
    void onProduced(String topic, int sizeBytes);

    void onProduceFailed(String topic);
}

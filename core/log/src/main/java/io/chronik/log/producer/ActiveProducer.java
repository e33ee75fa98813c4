package io.chronik.log.producer;

/// A producer as DescribeProducers reports it. `coordinatorEpoch` is that of its last transaction marker, and
/// `transactionStart` is the first offset of its open transaction. Each is -1 if there is none.
public record ActiveProducer(
        long producerId,
        short producerEpoch,
        int lastSequence,
        long lastTimestampMs,
        int coordinatorEpoch,
        long transactionStart) {
    /// Whether it has a marker or an open transaction in the log.
    public boolean isTransactional() {
        return coordinatorEpoch >= 0 || transactionStart >= 0;
    }
}

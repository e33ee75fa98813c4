package io.chronik.log.producer;

/// A producer as DescribeProducers reports it. `coordinatorEpoch` is that of its last transaction marker, and
/// `transactionStart` is the first offset of its open transaction. Each is -1 if there is none.
public record ActiveProducer(
        long producerId,
        short producerEpoch,
        int lastSequence,
        long lastTimestampMs,
        int coordinatorEpoch,
        long transactionStart) {}

package io.chronik.transactions.coordinator;

/// The identity that a producer sends with every batch and request.
public record ProducerAndEpoch(long producerId, short epoch) {
    static ProducerAndEpoch of(Transaction transaction) {
        return new ProducerAndEpoch(transaction.producerId(), transaction.epoch());
    }
}

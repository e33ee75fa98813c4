package io.chronik.transactions.coordinator;

/// What a producer has to say with everything that it writes.
public record ProducerAndEpoch(long producerId, short epoch) {
    static ProducerAndEpoch of(Transaction transaction) {
        return new ProducerAndEpoch(transaction.producerId(), transaction.epoch());
    }
}

package io.chronik.log.producer;

import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.EndMarker;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Decides whether a transaction marker is appended. It changes nothing.
final class MarkerCheck {
    private MarkerCheck() {}

    /// Rejects a marker from an older producer epoch or coordinator epoch. From `transactionVersion` 2 on, every
    /// marker bumps the producer epoch, so a late marker cannot end the next transaction.
    static Optional<Rejected> rejection(EndMarker marker, @Nullable ProducerEntry entry, int transactionVersion) {
        if (entry == null) return Optional.empty();
        boolean late = marker.producerEpoch() == entry.epoch()
                && transactionVersion >= 2
                && entry.open() != null
                && entry.epoch() != Short.MAX_VALUE;
        if (late || marker.producerEpoch() < entry.epoch()) {
            return Optional.of(new Rejected(
                    Errors.INVALID_PRODUCER_EPOCH,
                    "the end of epoch " + marker.producerEpoch() + " of producer " + marker.producerId()
                            + " comes in epoch " + entry.epoch()));
        }
        int known = entry.transactions().coordinatorEpoch();
        return marker.coordinatorEpoch() >= known
                ? Optional.empty()
                : Optional.of(new Rejected(
                        Errors.TRANSACTION_COORDINATOR_FENCED,
                        "coordinator epoch " + marker.coordinatorEpoch() + " is before " + known));
    }
}

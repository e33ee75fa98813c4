package io.chronik.replication.append;

import java.util.Optional;

/// What an append waits for: the `acks` of a Produce request.
public enum Acks {
    /// Nothing. The client gets no response.
    NONE,
    /// The records are durable on the leader.
    LEADER,
    /// The records are durable on every replica in the ISR, that is, below the high watermark.
    ALL;

    public static Optional<Acks> of(short wire) {
        return switch (wire) {
            case 0 -> Optional.of(NONE);
            case 1 -> Optional.of(LEADER);
            case -1 -> Optional.of(ALL);
            default -> Optional.empty();
        };
    }
}

package io.chronik.replication;

import java.util.Optional;

/// What an append waits for (Produce `acks`).
public enum Acks {
    /// Nothing; there is no reply.
    NONE,
    /// Durable on the leader.
    LEADER,
    /// Durable on every in-sync replica: below the high watermark.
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

package io.chronik.replication.append;

/// The callback of an append. It is called exactly once, on the partition's lane, and must not block.
@FunctionalInterface
public interface AppendReply {
    void on(AppendOutcome outcome);
}

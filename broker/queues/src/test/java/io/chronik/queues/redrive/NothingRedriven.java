package io.chronik.queues.redrive;

import io.chronik.queues.partition.Acknowledgement;
import io.chronik.queues.partition.QueueSettings;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// For a share partition to which nobody returns dead letters.
public final class NothingRedriven implements Redriven {
    @Override
    public void configure(QueueSettings settings) {}

    @Override
    public boolean isReady() {
        return false;
    }

    @Override
    public boolean isAtRest() {
        return true;
    }

    @Override
    public @Nullable Delivery acquire(String memberId, int maxRecords, int maxBytes, boolean atLeastOne) {
        return null;
    }

    @Override
    public Set<Long> keyHashes() {
        return Set.of();
    }

    @Override
    public boolean hasUnknownKeys() {
        return false;
    }

    @Override
    public boolean isStalled() {
        return false;
    }

    @Override
    public boolean isActive() {
        return false;
    }

    @Override
    public List<Acknowledgement> acknowledge(String member, List<Acknowledgement> batches, Consumer<Errors> done) {
        throw new AssertionError("it holds nothing");
    }

    @Override
    public void release(String memberId, boolean usesAttempt) {}

    @Override
    public long waiting() {
        return 0;
    }

    @Override
    public void close() {}
}

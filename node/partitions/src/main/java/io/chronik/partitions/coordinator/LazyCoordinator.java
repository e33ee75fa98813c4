package io.chronik.partitions.coordinator;

import io.chronik.base.Lazy;
import io.chronik.coordinators.Coordinator;
import io.chronik.coordinators.ElectionListener;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.source.ImageListener;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;

/// Builds a coordinator when it is first needed, and passes metadata and elections on to it. Until the coordinator's
/// topic exists there is nothing to pass on, so a node that nobody asks never builds it. Any thread.
final class LazyCoordinator implements ImageListener, ElectionListener, AutoCloseable {
    private final String topicName;
    private final Lazy<Coordinator<?>> coordinator;

    LazyCoordinator(String topicName, Supplier<Coordinator<?>> builder) {
        this.topicName = topicName;
        this.coordinator = new Lazy<>(builder);
    }

    String topicName() {
        return topicName;
    }

    Coordinator<?> get() {
        return coordinator.get();
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (coordinator.ifBuilt().isPresent() || delta.after().topic(topicName).isPresent()) get().onImage(delta);
    }

    @Override
    public void onElection(Uuid topicId, int partition, int leaderEpoch) {
        get().onElection(topicId, partition, leaderEpoch);
    }

    @Override
    public void onResignation(int partition, OptionalInt leaderEpoch) {
        coordinator.ifBuilt().ifPresent(built -> built.onResignation(partition, leaderEpoch));
    }

    @Override
    public void close() {
        coordinator.close();
    }
}

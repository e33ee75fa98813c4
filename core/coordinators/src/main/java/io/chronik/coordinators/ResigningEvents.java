package io.chronik.coordinators;

import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEvent;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEventProcessor;
import org.jspecify.annotations.Nullable;

/// Fails the events that still wait when `events` closes with NOT_COORDINATOR, which clients retry. Kafka's runtime
/// would respond with UNKNOWN_SERVER_ERROR, which ends a transactional producer.
@SuppressWarnings("try") // The interface declares the exception of close.
record ResigningEvents(CoordinatorEventProcessor events) implements CoordinatorEventProcessor {
    @Override
    public void enqueueLast(CoordinatorEvent event) {
        events.enqueueLast(new Resigning(event));
    }

    @Override
    public void enqueueFirst(CoordinatorEvent event) {
        events.enqueueFirst(new Resigning(event));
    }

    @Override
    public void close() throws Exception {
        events.close();
    }

    private record Resigning(CoordinatorEvent event) implements CoordinatorEvent {
        @Override
        public void run() {
            event.run();
        }

        @Override
        public void complete(@Nullable Throwable failure) {
            event.complete(
                    failure instanceof RejectedExecutionException ? Errors.NOT_COORDINATOR.exception() : failure);
        }

        @Override
        public long createdTimeMs() {
            return event.createdTimeMs();
        }

        @Override
        public TopicPartition key() {
            return event.key();
        }
    }
}

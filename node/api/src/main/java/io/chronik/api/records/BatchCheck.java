package io.chronik.api.records;

import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.metadata.ClusterImage;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A feature's check of the batches that clients produce to a topic, before they are appended
/// (`docs/design/schema-registry.md`). Replication and coordinators do not pass through it.
public interface BatchCheck {
    /// Starts checking a batch, on the event loop of the connection `connectionId`. Anything that waits, or takes
    /// much longer than reading the batch once, belongs on another thread.
    ///
    /// The log has not validated `batch` yet, so it can be any bytes. It must not be changed, and is valid until
    /// the result completes. The result must complete eventually: the connection's later batches for the partition
    /// wait for it, and are appended by the thread that completes it.
    ///
    /// @return the error for the producer, or empty to append the batch
    CompletableFuture<Optional<Rejected>> check(ByteBuffer batch, long connectionId);

    /// Finds the check of a topic. It is called for every topic of a Produce request, on any event loop.
    interface Source {
        Source NONE = (_, _) -> null;

        /// The check that applies according to `image`, or null.
        @Nullable
        BatchCheck forTopic(ClusterImage image, String topic);
    }
}

package io.chronik.links.fetch;

import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;

/// Marks a mirror topic as failed in the metadata.
@FunctionalInterface
public interface FailureReporter {
    /// Must not block. It is called again if it fails, so it must be idempotent.
    CompletionStage<?> report(Uuid topicId, String cause);
}

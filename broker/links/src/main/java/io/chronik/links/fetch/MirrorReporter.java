package io.chronik.links.fetch;

import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// Records in the metadata what a mirror's leader has found. No method blocks, and each can be repeated.
public interface MirrorReporter {
    /// Stops mirroring a topic.
    CompletionStage<?> fail(Uuid topicId, String cause);

    /// A comparison with the source is due at `endOffset`.
    CompletionStage<?> noteGaps(TopicIdPartition partition, long endOffset);

    /// The comparison that [#noteGaps] has asked for has passed.
    CompletionStage<?> clearGaps(TopicIdPartition partition, long endOffset);
}

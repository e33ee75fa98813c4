package io.chronik.links.control;

import io.chronik.links.fetch.MirrorReporter;
import io.chronik.quorum.controller.MetadataService;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// Submits the findings of this node's mirrors to the controller, as [LinkChange]s.
public record ControllerReports(MetadataService metadata) implements MirrorReporter {
    @Override
    public CompletionStage<?> fail(Uuid topicId, String cause) {
        return LinkChanges.DECISION.submit(metadata, new LinkChange.Fail(topicId, cause));
    }

    @Override
    public CompletionStage<?> noteGaps(TopicIdPartition id, long endOffset) {
        return LinkChanges.DECISION.submit(metadata, new LinkChange.NoteGaps(id.topicId(), id.partition(), endOffset));
    }

    @Override
    public CompletionStage<?> clearGaps(TopicIdPartition id, long endOffset) {
        return LinkChanges.DECISION.submit(metadata, new LinkChange.ClearGaps(id.topicId(), id.partition(), endOffset));
    }
}

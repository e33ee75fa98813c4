package io.chronik.admin.redrive;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import org.apache.kafka.common.Uuid;

/// Returns dead letters of one partition of the dead-letter topic `topic` to `group`. Repeating it is harmless.
///
/// @param startOffset the partition's log start offset; the node may forget what it knows about earlier dead letters
/// @param limit the node stops after it has returned this many
public record RedriveRequest(
        String group,
        String topic,
        Uuid topicId,
        int partition,
        long startOffset,
        List<Letter> letters,
        int limit,
        boolean dryRun) {
    public static final int MAX_LETTERS = 1_000;

    /// @param offset in the dead-letter topic
    /// @param isDuplicate another copy has been returned, so this one is only marked
    public record Letter(long offset, String sourceTopic, int sourcePartition, boolean isDuplicate) {}

    public static Extension<RedriveRequest, RedriveResponse> extension() {
        return new Extension<>(Tags.REDRIVE, "redriving dead letters", RedriveRequest.class, RedriveResponse.class);
    }
}

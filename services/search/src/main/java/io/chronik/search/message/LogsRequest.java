package io.chronik.search.message;

import io.chronik.api.history.LogFacts;
import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import org.apache.kafka.common.Uuid;

/// A request from a search process to its node, to learn what has become of its positions. It is no [SearchRequest],
/// because searches wait for it, and could take all of that extension's slots.
public record LogsRequest(Uuid topicId, List<Integer> partitions) {
    public static final Extension<LogsRequest, Logs> EXTENSION =
            new Extension<>(Tags.SEARCH_LOGS, "search indexes", LogsRequest.class, Logs.class);

    /// The logs, without the partitions whose leaders have not responded, and empty without READ on the topic.
    public record Logs(List<LogFacts> logs) {}
}

package io.chronik.search.protocol;

import io.chronik.api.history.LogFacts;
import java.util.List;
import org.apache.kafka.common.Uuid;

/// Tells what the leaders and the metadata know about logs. Thread-safe.
public interface LogSource {
    /// Blocks. A partition is missing if it does not exist, or its leader does not respond.
    ///
    /// @throws io.chronik.protocol.Failure if the node does not respond
    List<LogFacts> facts(Uuid topicId, List<Integer> partitions);
}

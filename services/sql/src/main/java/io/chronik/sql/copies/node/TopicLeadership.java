package io.chronik.sql.copies.node;

import io.chronik.sql.copies.plan.LeaderLog;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/// What the leaders of a topic's partitions know. Thread-safe.
public interface TopicLeadership {
    /// Asks the leaders, and blocks. A partition is missing if its leader does not respond or is not ready.
    Map<Integer, LeaderLog> logs(Uuid topicId, Collection<Integer> partitions);

    /// Whether this node is, right now, the leader that reported `log`.
    boolean isLocal(Uuid topicId, LeaderLog log);
}

package io.chronik.tiers.backup.cut;

import io.chronik.api.records.CommitPause;
import io.chronik.tiers.copy.CutMark;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/// How the controller reaches the nodes for a cut. The records are the wire format.
public interface CutNodes {
    sealed interface Request {}

    /// Pauses commits, and waits briefly for the markers of those that are decided.
    record PauseCommits() implements Request {}

    record ResumeCommits() implements Request {}

    record MarkTopics(long cutId, List<Uuid> topicIds) implements Request {}

    /// Asks for the marks of these cuts, and forgets all other cuts.
    record GetMarks(List<Long> cutIds) implements Request {}

    record Response(List<CommitPause.Shard> shards, List<CutMark> marks) {}

    /// Sends to all at once, and blocks. The result lacks the nodes that do not respond in time.
    Map<Integer, Response> send(Collection<Integer> nodeIds, Request request);
}

package io.chronik.sql.table;

import io.chronik.admin.scan.Cut;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.sql.table.scan.LogReads;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;

/// Fixes the ends of all topics of a query at one [Cut], when it first needs one of them. One thread calls [#fix].
final class QueryCut {
    private final LogReads reads;
    private final List<ScannedTopic> unfixed = new ArrayList<>();
    private final Map<Uuid, Cut> cuts = new ConcurrentHashMap<>();

    QueryCut(LogReads reads) {
        this.reads = reads;
    }

    /// The query may read the records of this topic, and not just its columns.
    void include(ScannedTopic topic) {
        unfixed.add(topic);
    }

    /// Returns whether the topic is known to lose records only at its start.
    boolean fix(ScannedTopic topic) {
        if (!cuts.containsKey(topic.id())) {
            boolean isRead = unfixed.contains(topic);
            List<ScannedTopic> topics = isRead ? List.copyOf(unfixed) : List.of(topic);
            Cut cut = reads.call(source -> source.cut(topics, isRead));
            topics.forEach(each -> cuts.put(each.id(), cut));
            unfixed.removeAll(topics);
        }
        return cuts.getOrDefault(topic.id(), Cut.NONE).uncompacted().contains(topic.id());
    }

    Optional<String> doubt(ScannedTopic topic) {
        return cuts.getOrDefault(topic.id(), Cut.NONE)
                .doubt()
                .map(reason -> "The query may see a part of a transaction, because " + reason + ".");
    }
}

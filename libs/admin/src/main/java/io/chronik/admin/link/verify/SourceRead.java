package io.chronik.admin.link.verify;

import io.chronik.admin.link.StateDifference;
import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import java.util.Map;

/// A request to a node to read the source of a link. Most are methods of [ClusterReader].
public sealed interface SourceRead {
    static Extension<SourceRead, Result> extension() {
        return new Extension<>(Tags.LINK_SOURCE_READ, "cluster links", SourceRead.class, Result.class);
    }

    String link();

    record ReadTopics(String link, List<String> topics) implements SourceRead {}

    /// The offsets in all topics of the link.
    record ReadGroups(String link) implements SourceRead {}

    record ReadRecords(String link, String topic, int partition, long from, long end) implements SourceRead {}

    /// Compares all but records and group offsets with this cluster.
    record CompareState(String link) implements SourceRead {}

    sealed interface Result {}

    record StateResult(List<StateDifference> differences) implements Result {}

    record TopicsResult(Map<String, ClusterReader.Topic> topics) implements Result {}

    record GroupsResult(Map<String, ClusterReader.Group> groups) implements Result {}

    /// `digests` are packed by [RecordDigest#pack].
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record RecordsResult(long startOffset, long nextOffset, byte[] digests) implements Result {}
}

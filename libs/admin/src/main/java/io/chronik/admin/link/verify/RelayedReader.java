package io.chronik.admin.link.verify;

import io.chronik.admin.link.verify.SourceRead.GroupsResult;
import io.chronik.admin.link.verify.SourceRead.ReadGroups;
import io.chronik.admin.link.verify.SourceRead.ReadRecords;
import io.chronik.admin.link.verify.SourceRead.ReadTopics;
import io.chronik.admin.link.verify.SourceRead.RecordsResult;
import io.chronik.admin.link.verify.SourceRead.TopicsResult;
import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;

/// Reads a link's source through a node. `node` carries a request to [#respond], and returns its result.
public record RelayedReader(String link, Function<SourceRead, SourceRead.Result> node) implements ClusterReader {
    private static final Cap TOPICS_PER_REQUEST = Cap.of("links.verify.topics.page", 200, 1);

    @Override
    public Map<String, Topic> topics(Collection<String> names) {
        Map<String, Topic> topics = new TreeMap<>();
        TOPICS_PER_REQUEST
                .split(List.copyOf(names))
                .forEach(some -> topics.putAll(((TopicsResult) node.apply(new ReadTopics(link, some))).topics()));
        return topics;
    }

    @Override
    public Map<String, Group> groups(Collection<String> topics) {
        Set<String> wanted = Set.copyOf(topics);
        Map<String, Group> groups = new TreeMap<>();
        ((GroupsResult) node.apply(new ReadGroups(link))).groups().forEach((name, group) -> {
            List<Committed> offsets = group.offsets().stream()
                    .filter(committed -> wanted.contains(committed.topic()))
                    .toList();
            groups.put(name, new Group(group.isActive(), offsets));
        });
        return groups;
    }

    @Override
    public Chunk read(TopicPartition partition, long from, long end) {
        var result =
                (RecordsResult) node.apply(new ReadRecords(link, partition.topic(), partition.partition(), from, end));
        return new Chunk(result.startOffset(), result.nextOffset(), RecordDigest.unpack(result.digests()));
    }

    /// The node's side: runs the request on `source`. It reveals nothing about topics other than `mirrored`.
    public static SourceRead.Result respond(ClusterReader source, Set<String> mirrored, SourceRead request) {
        return switch (request) {
            case ReadTopics(String _, List<String> names) ->
                new TopicsResult(source.topics(
                        names.stream().filter(mirrored::contains).distinct().toList()));
            case SourceRead.CompareState _ -> throw new IllegalArgumentException("not a read of the source");
            case ReadGroups _ -> {
                Map<String, Group> groups = new TreeMap<>(source.groups(mirrored));
                groups.values().removeIf(group -> group.offsets().isEmpty());
                yield new GroupsResult(groups);
            }
            case ReadRecords(String _, String topic, int partition, long from, long end) -> {
                if (!mirrored.contains(topic)) throw new Failure("topic " + topic + " does not belong to the link");
                Chunk chunk = source.read(new TopicPartition(topic, partition), from, end);
                yield new RecordsResult(chunk.startOffset(), chunk.nextOffset(), RecordDigest.pack(chunk.records()));
            }
        };
    }
}

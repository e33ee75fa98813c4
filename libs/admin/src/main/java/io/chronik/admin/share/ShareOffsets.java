package io.chronik.admin.share;

import io.chronik.protocol.AdminResults;
import io.chronik.protocol.NodeClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsResponse;
import org.jspecify.annotations.Nullable;

/// Lists the partitions of share groups with DescribeShareGroupOffsets. Kafka's admin client is not used, because it
/// silently leaves out a partition that has an error.
public final class ShareOffsets {
    private static final Comparator<Entry> BY_NAME = Comparator.comparing((Entry entry) -> entry.id.group())
            .thenComparing(entry -> entry.id.topic())
            .thenComparingInt(entry -> entry.id.partition());

    /// `startOffset` and `lag` are null if the coordinator does not know them.
    public record Entry(
            QueuePartition id,
            @Nullable Long startOffset,
            @Nullable Long lag,
            @Nullable String error) {}

    private ShareOffsets() {}

    /// The partitions of the topics that the caller may describe, sorted. A group that no longer exists has none.
    ///
    /// @param coordinator of all `groups`
    public static List<Entry> of(NodeClient client, Node coordinator, Collection<String> groups) {
        var request = new DescribeShareGroupOffsetsRequestData()
                .setGroups(groups.stream()
                        .map(group -> new DescribeShareGroupOffsetsRequestGroup()
                                .setGroupId(group)
                                .setTopics(null))
                        .toList());
        var response = client.send(
                coordinator,
                new DescribeShareGroupOffsetsRequest.Builder(request),
                DescribeShareGroupOffsetsResponse.class);
        List<Entry> entries = new ArrayList<>();
        for (var group : response.data().groups()) {
            if (group.errorCode() == Errors.GROUP_ID_NOT_FOUND.code()) continue;
            NodeClient.check(group.errorCode(), group.errorMessage(), "group " + group.groupId());
            for (var topic : group.topics()) {
                for (var partition : topic.partitions()) {
                    var id = new QueuePartition(group.groupId(), topic.topicName(), partition.partitionIndex());
                    entries.add(entry(id, partition));
                }
            }
        }
        entries.sort(BY_NAME);
        return entries;
    }

    private static Entry entry(QueuePartition id, DescribeShareGroupOffsetsResponsePartition partition) {
        if (partition.errorCode() != Errors.NONE.code()) {
            var error = Errors.forCode(partition.errorCode()).exception(partition.errorMessage());
            return new Entry(id, null, null, AdminResults.reason(error));
        }
        return new Entry(id, known(partition.startOffset()), known(partition.lag()), null);
    }

    private static @Nullable Long known(long value) {
        return value < 0 ? null : Long.valueOf(value);
    }
}

package io.chronik.groups.api;

import io.chronik.api.authorization.AdminChange;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientRequest;
import io.chronik.server.authorization.ChangeReader;
import io.chronik.server.authorization.TopicLookup;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Reads the changes to groups and their offsets for the audit log.
final class GroupChanges implements ChangeReader {
    static final ChangeReader READER = new GroupChanges();

    private GroupChanges() {}

    @Override
    public boolean canChange(ClientRequest request, TopicLookup topics) {
        return !(request.body().data() instanceof OffsetCommitRequestData commit)
                || isReset(commit, request.header().clientId());
    }

    /// On the wire, resetting offsets looks like the commit of a consumer that assigns its own partitions. So resets
    /// are recognized by the default client ids of Kafka's admin client, the CLI and the console.
    private static boolean isReset(OffsetCommitRequestData commit, @Nullable String clientId) {
        return commit.memberId().isEmpty()
                && clientId != null
                && (clientId.startsWith("adminclient-")
                        || clientId.equals("chronik-cli")
                        || clientId.equals("chronik-console"));
    }

    @Override
    public Stream<AdminChange> attempted(ApiMessage request, ApiMessage response, ClusterImage before) {
        return switch (response) {
            case DeleteGroupsResponseData data -> groupsDeleted(data);
            case OffsetDeleteResponseData data -> offsetsDeleted((OffsetDeleteRequestData) request, data);
            case OffsetCommitResponseData data -> offsetsReset((OffsetCommitRequestData) request, data, before);
            default -> throw new IllegalArgumentException("unexpected API " + ApiKeys.forId(request.apiKey()));
        };
    }

    private static Stream<AdminChange> groupsDeleted(DeleteGroupsResponseData response) {
        return response.results().stream()
                .map(group -> AdminChange.of("group deleted", group.errorCode()).with("group", group.groupId()));
    }

    /// An error of the whole request comes without topics.
    private static Stream<AdminChange> offsetsDeleted(
            OffsetDeleteRequestData request, OffsetDeleteResponseData response) {
        if (response.errorCode() != Errors.NONE.code())
            return Stream.of(
                    AdminChange.of("offset deleted", response.errorCode()).with("group", request.groupId()));
        return response.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> AdminChange.of("offset deleted", partition.errorCode())
                                .with("group", request.groupId())
                                .with("topic", topic.name())
                                .with("partition", partition.partitionIndex())));
    }

    private static Stream<AdminChange> offsetsReset(
            OffsetCommitRequestData request, OffsetCommitResponseData response, ClusterImage before) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (var topic : request.topics()) {
            String name = AdminChange.topicName(topic.name(), topic.topicId(), before);
            for (var partition : topic.partitions())
                offsets.put(new TopicPartition(name, partition.partitionIndex()), partition.committedOffset());
        }
        return response.topics().stream().flatMap(topic -> {
            String name = AdminChange.topicName(topic.name(), topic.topicId(), before);
            return topic.partitions().stream()
                    .map(partition -> AdminChange.of("offset reset", partition.errorCode())
                            .with("group", request.groupId())
                            .with("topic", name)
                            .with("partition", partition.partitionIndex())
                            .with("offset", offsets.get(new TopicPartition(name, partition.partitionIndex()))));
        });
    }
}

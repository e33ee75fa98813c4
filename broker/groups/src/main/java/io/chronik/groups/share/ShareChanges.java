package io.chronik.groups.share;

import io.chronik.api.authorization.AdminChange;
import io.chronik.metadata.ClusterImage;
import io.chronik.server.authorization.ChangeReader;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/// Reads the changes to share groups' offsets for the audit log. An error of a whole request comes without topics.
final class ShareChanges implements ChangeReader {
    static final ChangeReader READER = new ShareChanges();

    private static final String RESET = "share offset reset";
    private static final String DELETED = "share offsets deleted";

    private ShareChanges() {}

    @Override
    public Stream<AdminChange> attempted(ApiMessage request, ApiMessage response, ClusterImage before) {
        return response instanceof AlterShareGroupOffsetsResponseData altered
                ? reset((AlterShareGroupOffsetsRequestData) request, altered)
                : deleted(
                        ((DeleteShareGroupOffsetsRequestData) request).groupId(),
                        (DeleteShareGroupOffsetsResponseData) response);
    }

    private static Stream<AdminChange> reset(
            AlterShareGroupOffsetsRequestData request, AlterShareGroupOffsetsResponseData response) {
        if (response.errorCode() != Errors.NONE.code())
            return Stream.of(AdminChange.of(RESET, response.errorCode()).with("group", request.groupId()));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (var topic : request.topics()) {
            for (var partition : topic.partitions())
                offsets.put(new TopicPartition(topic.topicName(), partition.partitionIndex()), partition.startOffset());
        }
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> AdminChange.of(RESET, partition.errorCode())
                                .with("group", request.groupId())
                                .with("topic", topic.topicName())
                                .with("partition", partition.partitionIndex())
                                .with(
                                        "offset",
                                        offsets.get(
                                                new TopicPartition(topic.topicName(), partition.partitionIndex())))));
    }

    private static Stream<AdminChange> deleted(String groupId, DeleteShareGroupOffsetsResponseData response) {
        if (response.errorCode() != Errors.NONE.code())
            return Stream.of(AdminChange.of(DELETED, response.errorCode()).with("group", groupId));
        return response.responses().stream()
                .map(topic -> AdminChange.of(DELETED, topic.errorCode())
                        .with("group", groupId)
                        .with("topic", topic.topicName()));
    }
}

package io.chronik.server.security.rights;

import static io.chronik.server.security.rights.RecordRows.each;
import static io.chronik.server.security.rights.Step.joined;

import io.chronik.server.security.rights.Need.Without;
import io.chronik.server.security.rights.Step.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartitionCollection;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.resource.ResourceType;

/// The permissions that committing, fetching and deleting offsets require. A client sees the offsets of only those
/// topics that it may describe.
final class OffsetRows {
    private static final short FIRST_WITH_GROUPS = 8;
    private static final Right READ_TOPIC = Right.of(ResourceType.TOPIC, AclOperation.READ);
    private static final Right DESCRIBE_TOPIC = Right.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    private OffsetRows() {}

    static Stream<Row<?, ?>> all() {
        return Stream.of(commit(), fetch(), delete());
    }

    private static Row<OffsetCommitRequestData, OffsetCommitResponseData> commit() {
        return Row.of(
                ApiKeys.OFFSET_COMMIT,
                Step.whole(
                        GroupRows.READ,
                        passage -> GroupRows.READ.on(passage.asked().groupId())),
                Step.checkedParts(
                        List.of(READ_TOPIC),
                        OffsetCommitRequestData::topics,
                        (topic, passage) -> passage.checkTopic(
                                READ_TOPIC,
                                OffsetCommitResponse.useTopicIds(passage.version()),
                                topic.name(),
                                topic.topicId()),
                        false,
                        (answer, refused) ->
                                answer.setTopics(joined(each(refused, OffsetRows::rejectedTopic), answer.topics()))));
    }

    private static OffsetCommitResponseTopic rejectedTopic(OffsetCommitRequestTopic topic, Errors error) {
        return new OffsetCommitResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream()
                        .map(partition -> new OffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code()))
                        .toList());
    }

    /// A group-level error applies to the whole request, so no topics are added to such a response.
    private static Row<OffsetDeleteRequestData, OffsetDeleteResponseData> delete() {
        return Row.changing(
                ApiKeys.OFFSET_DELETE,
                Step.whole(
                        GroupRows.DELETE,
                        passage -> GroupRows.DELETE.on(passage.asked().groupId())),
                Step.parts(
                        List.of(READ_TOPIC),
                        OffsetDeleteRequestData::topics,
                        (topic, _) -> READ_TOPIC.on(topic.name()),
                        true,
                        (answer, refused) -> {
                            if (answer.errorCode() != Errors.NONE.code()) return;
                            answer.topics()
                                    .addAll(each(
                                            refused,
                                            (topic, error) -> new OffsetDeleteResponseTopic()
                                                    .setName(topic.name())
                                                    .setPartitions(new OffsetDeleteResponsePartitionCollection(
                                                            topic.partitions().stream()
                                                                    .map(partition ->
                                                                            new OffsetDeleteResponsePartition()
                                                                                    .setPartitionIndex(
                                                                                            partition.partitionIndex())
                                                                                    .setErrorCode(error.code()))
                                                                    .iterator()))));
                        }));
    }

    private static Row<OffsetFetchRequestData, OffsetFetchResponseData> fetch() {
        List<Need> needs = List.of(
                new Need(GroupRows.DESCRIBE, Without.PART_REFUSED), new Need(DESCRIBE_TOPIC, Without.PART_REFUSED));
        return Row.of(ApiKeys.OFFSET_FETCH, new Step<>(needs, passage -> {
            if (passage.version() < FIRST_WITH_GROUPS) fetchOfOne(passage);
            else fetchOfMany(passage);
        }));
    }

    /// Up to version 7, a request names a single group.
    private static void fetchOfOne(Passage<OffsetFetchRequestData, OffsetFetchResponseData> passage) {
        if (!passage.access().may(GroupRows.DESCRIBE.on(passage.asked().groupId()))) {
            passage.refuse(GroupRows.DESCRIBE.missing());
            return;
        }
        List<OffsetFetchRequestTopic> topics = passage.asked().topics();
        if (topics == null) {
            passage.change(answer -> answer.setTopics(answer.topics().stream()
                    .filter(topic -> passage.access().sees(DESCRIBE_TOPIC.on(topic.name())))
                    .toList()));
            return;
        }
        List<Refused<OffsetFetchRequestTopic>> refused =
                Step.takeOut(topics, (topic, _) -> DESCRIBE_TOPIC.on(topic.name()), passage);
        if (refused.isEmpty()) return;
        passage.tookOut(() -> refused.forEach(one -> topics.add(one.part())));
        passage.change(answer -> {
            if (answer.errorCode() != Errors.NONE.code()) return;
            answer.setTopics(joined(
                    answer.topics(),
                    each(
                            refused,
                            (topic, error) -> new OffsetFetchResponseTopic()
                                    .setName(topic.name())
                                    .setPartitions(topic.partitionIndexes().stream()
                                            .map(partition -> new OffsetFetchResponsePartition()
                                                    .setPartitionIndex(partition)
                                                    .setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET)
                                                    .setErrorCode(error.code()))
                                            .toList()))));
        });
    }

    private static void fetchOfMany(Passage<OffsetFetchRequestData, OffsetFetchResponseData> passage) {
        List<OffsetFetchRequestGroup> groups = passage.asked().groups();
        List<Refused<OffsetFetchRequestGroup>> refused =
                Step.takeOut(groups, (group, _) -> GroupRows.DESCRIBE.on(group.groupId()), passage);
        // Indexed by position among the remaining groups, because a request can name a group twice.
        List<BiConsumer<OffsetFetchResponseGroup, Access>> changes = new ArrayList<>();
        for (OffsetFetchRequestGroup group : groups) changes.add(ofGroup(group, passage));
        passage.change(answer -> {
            for (int i = 0; i < changes.size() && i < answer.groups().size(); i++)
                changes.get(i).accept(answer.groups().get(i), passage.access());
        });
        if (refused.isEmpty()) return;
        passage.tookOut(() -> refused.forEach(one -> groups.add(one.part())));
        if (groups.isEmpty()) passage.leftNothing();
        passage.change(answer -> answer.setGroups(joined(
                answer.groups(),
                each(refused, (group, error) -> OffsetFetchResponse.groupError(group, error, passage.version())))));
    }

    private static BiConsumer<OffsetFetchResponseGroup, Access> ofGroup(
            OffsetFetchRequestGroup group, Passage<OffsetFetchRequestData, OffsetFetchResponseData> passage) {
        if (group.topics() == null)
            return (answer, access) -> answer.setTopics(answer.topics().stream()
                    .filter(topic -> {
                        String name =
                                topic.name().isEmpty() ? passage.ground().topicName(topic.topicId()) : topic.name();
                        return name != null && access.sees(DESCRIBE_TOPIC.on(name));
                    })
                    .toList());
        List<OffsetFetchRequestTopics> topics = group.topics();
        boolean byId = OffsetFetchRequest.useTopicIds(passage.version());
        List<Refused<OffsetFetchRequestTopics>> refused = Step.takeOutFailing(
                topics, (topic, _) -> passage.checkTopic(DESCRIBE_TOPIC, byId, topic.name(), topic.topicId()), passage);
        if (!refused.isEmpty()) passage.tookOut(() -> refused.forEach(one -> topics.add(one.part())));
        return (answer, _) -> {
            if (refused.isEmpty() || answer.errorCode() != Errors.NONE.code()) return;
            answer.setTopics(joined(
                    answer.topics(),
                    each(
                            refused,
                            (topic, error) -> new OffsetFetchResponseTopics()
                                    .setName(topic.name())
                                    .setTopicId(topic.topicId())
                                    .setPartitions(topic.partitionIndexes().stream()
                                            .map(partition -> new OffsetFetchResponsePartitions()
                                                    .setPartitionIndex(partition)
                                                    .setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET)
                                                    .setErrorCode(error.code()))
                                            .toList()))));
        };
    }
}

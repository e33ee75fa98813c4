package io.chronik.it.authorization;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/// Groups, of which one is hidden, and their offsets.
final class GroupSamples {
    private static final List<String> GROUPS = List.of("open-group", "hidden-group");
    private static final int FIRST_FETCH_OF_MANY = 8;
    private static final int FIRST_FETCH_BY_ID = 10;
    private static final int FIRST_COMMIT_BY_ID = 10;

    private GroupSamples() {}

    static Stream<Sample> all() {
        return Stream.of(
                Sample.of(ApiKeys.FIND_COORDINATOR, (_, version) -> find(version, 0, "group")),
                Sample.of(ApiKeys.FIND_COORDINATOR, "of a transaction", (_, version) -> find(version, 1, "txn"))
                        .from(1),
                Sample.of(ApiKeys.JOIN_GROUP, (world, version) -> {
                    JoinGroupRequestData request = new JoinGroupRequestData()
                            .setGroupId(world.fresh())
                            .setProtocolType("consumer")
                            .setSessionTimeoutMs(10_000)
                            .setRebalanceTimeoutMs(version == 0 ? -1 : 10_000);
                    request.protocols().add(new JoinGroupRequestProtocol().setName("range"));
                    return request;
                }),
                Sample.of(
                        ApiKeys.SYNC_GROUP,
                        (_, version) -> new SyncGroupRequestData()
                                .setGroupId("hidden-group")
                                .setMemberId("nobody")
                                .setProtocolType(version < 5 ? null : "consumer")
                                .setProtocolName(version < 5 ? null : "range")),
                Sample.of(
                                ApiKeys.SYNC_GROUP,
                                "without a protocol",
                                (_, _) -> new SyncGroupRequestData()
                                        .setGroupId("hidden-group")
                                        .setMemberId("nobody"))
                        .from(5),
                Sample.of(
                        ApiKeys.HEARTBEAT,
                        (_, _) -> new HeartbeatRequestData()
                                .setGroupId("hidden-group")
                                .setMemberId("nobody")),
                Sample.of(ApiKeys.LEAVE_GROUP, (_, version) -> {
                    LeaveGroupRequestData request = new LeaveGroupRequestData().setGroupId("hidden-group");
                    return version < 3
                            ? request.setMemberId("nobody")
                            : request.setMembers(List.of(new MemberIdentity().setMemberId("nobody")));
                }),
                Sample.of(
                        ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                        (_, _) -> new ConsumerGroupHeartbeatRequestData()
                                .setGroupId("hidden-consumers")
                                .setMemberId("nobody")
                                .setMemberEpoch(5)
                                .setSubscribedTopicNames(Fixtures.TOPICS)),
                Sample.of(ApiKeys.LIST_GROUPS, (_, _) -> new ListGroupsRequestData()),
                Sample.of(
                        ApiKeys.DESCRIBE_GROUPS,
                        (_, version) -> new DescribeGroupsRequestData()
                                .setGroups(GROUPS)
                                .setIncludeAuthorizedOperations(version >= 3)),
                Sample.of(
                        ApiKeys.CONSUMER_GROUP_DESCRIBE,
                        (_, _) -> new ConsumerGroupDescribeRequestData()
                                .setGroupIds(List.of("open-consumers", "hidden-consumers"))
                                .setIncludeAuthorizedOperations(true)),
                Sample.of(ApiKeys.OFFSET_COMMIT, (world, version) -> commit(world, version, Fixtures.TOPICS)),
                Sample.of(
                                ApiKeys.OFFSET_COMMIT,
                                "of unknown ids",
                                (world, version) -> commit(world, version, Fixtures.WITH_UNKNOWN))
                        .from(FIRST_COMMIT_BY_ID),
                Sample.of(ApiKeys.OFFSET_FETCH, (world, version) -> fetch(world, version, Fixtures.TOPICS)),
                Sample.of(
                                ApiKeys.OFFSET_FETCH,
                                "of unknown ids",
                                (world, version) -> fetch(world, version, Fixtures.WITH_UNKNOWN))
                        .from(FIRST_FETCH_BY_ID),
                Sample.of(ApiKeys.OFFSET_FETCH, "of all topics", (world, version) -> fetch(world, version, List.of()))
                        .from(2),
                Sample.of(
                        ApiKeys.DELETE_GROUPS,
                        (world, _) ->
                                new DeleteGroupsRequestData().setGroupsNames(List.of("open-nobody", world.fresh()))));
    }

    /// Must run last, because other samples use what these delete.
    static Stream<Sample> last() {
        return Stream.of(Sample.of(ApiKeys.OFFSET_DELETE, (_, _) -> {
            OffsetDeleteRequestData request = new OffsetDeleteRequestData().setGroupId("hidden-group");
            Fixtures.TOPICS.forEach(topic -> request.topics()
                    .add(new OffsetDeleteRequestTopic()
                            .setName(topic)
                            .setPartitions(List.of(new OffsetDeleteRequestPartition()))));
            return request;
        }));
    }

    private static FindCoordinatorRequestData find(int version, int type, String what) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setKeyType((byte) type);
        return version < 4
                ? request.setKey("hidden-" + what)
                : request.setCoordinatorKeys(List.of("open-" + what, "hidden-" + what));
    }

    private static OffsetCommitRequestData commit(Fixtures world, int version, List<String> topics) {
        boolean byId = version >= FIRST_COMMIT_BY_ID;
        return new OffsetCommitRequestData()
                .setGroupId("hidden-group")
                .setTopics(topics.stream()
                        .map(topic -> new OffsetCommitRequestTopic()
                                .setName(byId ? "" : topic)
                                .setTopicId(byId ? world.id(topic) : Uuid.ZERO_UUID)
                                .setPartitions(List.of(new OffsetCommitRequestPartition())))
                        .toList());
    }

    /// Without `topics`, it asks for all.
    private static OffsetFetchRequestData fetch(Fixtures world, int version, List<String> topics) {
        boolean allTopics = topics.isEmpty();
        if (version < FIRST_FETCH_OF_MANY)
            return new OffsetFetchRequestData()
                    .setGroupId("hidden-group")
                    .setTopics(
                            allTopics
                                    ? null
                                    : topics.stream()
                                            .map(topic -> new OffsetFetchRequestTopic()
                                                    .setName(topic)
                                                    .setPartitionIndexes(List.of(0)))
                                            .toList());
        boolean byId = version >= FIRST_FETCH_BY_ID;
        return new OffsetFetchRequestData()
                .setGroups(GROUPS.stream()
                        .map(group -> new OffsetFetchRequestGroup()
                                .setGroupId(group)
                                .setTopics(
                                        allTopics
                                                ? null
                                                : topics.stream()
                                                        .map(topic -> new OffsetFetchRequestTopics()
                                                                .setName(byId ? "" : topic)
                                                                .setTopicId(byId ? world.id(topic) : Uuid.ZERO_UUID)
                                                                .setPartitionIndexes(List.of(0)))
                                                        .toList()))
                        .toList());
    }
}

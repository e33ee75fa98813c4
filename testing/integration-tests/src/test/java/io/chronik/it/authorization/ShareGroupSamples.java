package io.chronik.it.authorization;

import io.chronik.it.wire.ShareGroupRequests;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/// Share groups, their offsets and their stored state. They run in this order, after the samples that list groups.
final class ShareGroupSamples {
    private static final String GROUP = "hidden-shares";
    private static final List<String> GROUPS = List.of("open-shares", GROUP);

    private ShareGroupSamples() {}

    static Stream<Sample> all() {
        return Stream.of(
                Sample.of(
                                ApiKeys.FIND_COORDINATOR,
                                "of a share partition",
                                (_, _) -> new FindCoordinatorRequestData()
                                        .setKeyType(CoordinatorType.SHARE.id())
                                        .setCoordinatorKeys(List.of("shares:" + Uuid.ONE_UUID + ":0")))
                        .from(6),
                Sample.of(
                        ApiKeys.SHARE_GROUP_HEARTBEAT,
                        (_, _) -> ShareGroupRequests.heartbeat(GROUP, 5, Fixtures.TOPICS)),
                Sample.of(ApiKeys.SHARE_GROUP_DESCRIBE, (world, _) -> {
                    Fixtures.TOPICS.forEach(
                            topic -> ShareGroupRequests.join(world.administrator(), topic + "-members", topic));
                    return new ShareGroupDescribeRequestData()
                            .setGroupIds(List.of("open-members", "hidden-members"))
                            .setIncludeAuthorizedOperations(true);
                }),
                Sample.of(
                        ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                        (_, _) -> ShareGroupRequests.alterOffsets(GROUP, Fixtures.TOPICS, 0)),
                Sample.of(
                        ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                        (_, _) -> ShareGroupRequests.describeOffsets(GROUPS, Fixtures.TOPICS)),
                Sample.of(
                        ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                        "of all topics",
                        (_, _) -> ShareGroupRequests.describeOffsets(List.of(GROUP), List.of())),
                Sample.of(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, (world, version) -> {
                    var request = ShareGroupRequests.deleteOffsets(GROUP, Fixtures.TOPICS);
                    // Otherwise the response would depend on which client is first.
                    world.administrator()
                            .call(
                                    ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                                    version,
                                    request,
                                    DeleteShareGroupOffsetsResponseData.class);
                    return request;
                }),
                Sample.of(
                        ApiKeys.INITIALIZE_SHARE_GROUP_STATE,
                        (world, _) -> ShareGroupRequests.initializeState(GROUP, world.id("hidden"), 9, 0)),
                Sample.of(
                        ApiKeys.READ_SHARE_GROUP_STATE,
                        (world, _) -> ShareGroupRequests.readState(GROUP, world.id("hidden"), 0)),
                Sample.of(
                        ApiKeys.WRITE_SHARE_GROUP_STATE,
                        (world, _) -> ShareGroupRequests.writeState(GROUP, world.id("hidden"), 9, 0)),
                Sample.of(
                        ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY,
                        (world, _) -> ShareGroupRequests.readSummary(GROUP, world.id("hidden"))),
                Sample.of(
                        ApiKeys.DELETE_SHARE_GROUP_STATE,
                        (world, _) -> ShareGroupRequests.deleteState(GROUP, world.id("hidden"))));
    }
}

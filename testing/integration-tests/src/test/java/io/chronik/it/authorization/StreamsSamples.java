package io.chronik.it.authorization;

import io.chronik.it.streams.StreamsRequests;
import io.chronik.it.wire.WireClient;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.Awaitility;

/// A streams group that reads an open and a hidden topic, and requests about hidden groups.
final class StreamsSamples {
    private static final String GROUP = "open-streams";

    private StreamsSamples() {}

    static void createGroup(WireClient administrator) {
        var join = StreamsRequests.join(GROUP, "member", Fixtures.TOPICS);
        Awaitility.await(GROUP)
                .until(() -> administrator
                                .call(ApiKeys.STREAMS_GROUP_HEARTBEAT, 1, join, StreamsGroupHeartbeatResponseData.class)
                                .errorCode()
                        == 0);
    }

    /// The heartbeats name a consumer group, so they create nothing.
    static Stream<Sample> all() {
        return Stream.of(
                Sample.of(
                        ApiKeys.STREAMS_GROUP_HEARTBEAT,
                        (_, _) -> StreamsRequests.join("hidden-consumers", "member", Fixtures.TOPICS)),
                Sample.of(
                        ApiKeys.STREAMS_GROUP_HEARTBEAT,
                        "with an invalid topic",
                        (_, _) -> StreamsRequests.join("hidden-consumers", "member", List.of("hidden", "open", "a b"))),
                Sample.of(
                        ApiKeys.STREAMS_GROUP_DESCRIBE,
                        (_, _) -> new StreamsGroupDescribeRequestData()
                                .setGroupIds(List.of(GROUP, "hidden-consumers"))
                                .setIncludeAuthorizedOperations(true)),
                Sample.of(
                        ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                        (_, _) -> StreamsRequests.description("hidden-consumers", "nobody", Fixtures.TOPICS)));
    }
}

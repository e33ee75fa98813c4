package io.chronik.queues.status;

import io.chronik.admin.share.QueuePartition;
import io.chronik.admin.share.ShareOffsets;
import io.chronik.api.client.Impersonation;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.server.feature.ClusterContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.apache.kafka.common.requests.ShareGroupDescribeRequest;
import org.apache.kafka.common.requests.ShareGroupDescribeResponse;

/// The share groups that this node coordinates. The group coordinator belongs to another feature, so they are listed
/// with a client's requests.
///
/// @param members the number of members, by group
/// @param partitions sorted by group and topic
/// @param isComplete false if some may be missing, because the coordinator did not respond in time
record CoordinatedGroups(Map<String, Integer> members, List<QueuePartition> partitions, boolean isComplete) {
    static final CoordinatedGroups NONE = new CoordinatedGroups(Map.of(), List.of(), true);

    /// DescribeShareGroupOffsets waits for the partitions' leaders.
    private static final int TIMEOUT_MS = 4_000;

    /// Blocks. If the partitions cannot be listed in time, they are taken from `before`, so that the metrics can
    /// report them as unavailable.
    static CoordinatedGroups of(ClusterContext cluster, CoordinatedGroups before) {
        Map<String, Object> properties = new HashMap<>(cluster.client().clientProperties(Impersonation.OF_NODE));
        properties.put("request.timeout.ms", TIMEOUT_MS);
        var address = cluster.client().own();
        Node self = new Node(cluster.nodeId(), address.host(), address.port());
        try (NodeClient client = new NodeClient(properties)) {
            Map<String, Integer> members = members(client, self);
            if (members.isEmpty()) return NONE;
            try {
                var offsets = ShareOffsets.of(client, self, members.keySet());
                return new CoordinatedGroups(
                        members, offsets.stream().map(ShareOffsets.Entry::id).toList(), true);
            } catch (Failure noOffsets) {
                var known = before.partitions.stream().filter(id -> members.containsKey(id.group()));
                return new CoordinatedGroups(members, known.toList(), false);
            }
        } catch (Failure notServing) {
            return new CoordinatedGroups(Map.of(), List.of(), false);
        }
    }

    private static Map<String, Integer> members(NodeClient client, Node self) {
        var list = new ListGroupsRequestData().setTypesFilter(List.of(GroupType.SHARE.toString()));
        List<String> names =
                client
                        .send(self, new ListGroupsRequest.Builder(list), ListGroupsResponse.class)
                        .data()
                        .groups()
                        .stream()
                        .map(ListGroupsResponseData.ListedGroup::groupId)
                        .toList();
        Map<String, Integer> members = new TreeMap<>();
        if (names.isEmpty()) return members;
        var describe = new ShareGroupDescribeRequest.Builder(new ShareGroupDescribeRequestData().setGroupIds(names));
        for (var group : client.send(self, describe, ShareGroupDescribeResponse.class)
                .data()
                .groups()) {
            if (group.errorCode() == Errors.NONE.code())
                members.put(group.groupId(), group.members().size());
        }
        return members;
    }
}

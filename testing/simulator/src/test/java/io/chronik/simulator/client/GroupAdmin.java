package io.chronik.simulator.client;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.Oracle;
import java.util.List;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/// Changes a group's offset for the first partition, as an admin client does. It retries until the change is made.
public final class GroupAdmin {
    private static final int ADDRESS = 250;

    private final String topic;
    private final String group;
    private final CoordinatorLink coordinator;

    public GroupAdmin(Cluster cluster, SeededRandom chance, String group) {
        this.topic = cluster.topics().name(0);
        this.group = group;
        this.coordinator = new CoordinatorLink(cluster, chance, ADDRESS, CoordinatorType.GROUP, group);
    }

    public void commit(long offset, Runnable then) {
        var partition = new OffsetCommitRequestPartition().setPartitionIndex(0).setCommittedOffset(offset);
        OffsetCommitRequestData request = new OffsetCommitRequestData()
                .setGroupId(group)
                .setGenerationIdOrMemberEpoch(-1)
                .setTopics(List.of(new OffsetCommitRequestTopic().setName(topic).setPartitions(List.of(partition))));
        coordinator.ask(ApiKeys.OFFSET_COMMIT, ClientCall.COMMIT_VERSION, request, (error, _) -> {
            Oracle.check(error == Errors.NONE, "G3: the commit of %s fails: %s", group, error);
            then.run();
        });
    }

    public void delete(Runnable then) {
        OffsetDeleteRequestData request = new OffsetDeleteRequestData().setGroupId(group);
        request.topics()
                .add(new OffsetDeleteRequestTopic()
                        .setName(topic)
                        .setPartitions(List.of(new OffsetDeleteRequestPartition().setPartitionIndex(0))));
        coordinator.ask(ApiKeys.OFFSET_DELETE, 0, request, (error, _) -> {
            boolean isGone = error == Errors.NONE || error == Errors.GROUP_ID_NOT_FOUND;
            Oracle.check(isGone, "G3: the deletion of %s fails: %s", group, error);
            then.run();
        });
    }
}

package io.chronik.simulator.queues;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedTopics;
import io.chronik.simulator.client.CoordinatorLink;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.queues.model.QueueOracle;
import io.chronik.simulator.queues.model.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/// Sends the requests of `chronik group reset`: it describes the group, and moves the partitions that it finds to the
/// start, the end or some offset.
///
/// Q20: the description of a topic has all its partitions, also one that was added while no worker ran.
final class GroupReset {
    private static final int ADDRESS = 12_000;
    private static final int RETRY_MS = 50;

    private enum Target {
        START,
        END,
        OFFSET
    }

    private final Cluster cluster;
    private final SimulatedTopics topics;
    private final SeededRandom chance;
    private final ShareMembers members;
    private final QueueOracle oracle;
    private final CoordinatorLink coordinator;

    GroupReset(Cluster cluster, SeededRandom chance, ShareMembers members, QueueOracle oracle) {
        this.cluster = cluster;
        this.topics = cluster.topics();
        this.chance = chance;
        this.members = members;
        this.oracle = oracle;
        this.coordinator = new CoordinatorLink(cluster, chance, ADDRESS, CoordinatorType.GROUP, SimulatedQueue.GROUP);
    }

    /// Retries until the reset is acknowledged, or the workers run again. All nodes must know all partitions.
    void run(Runnable then) {
        var request = new DescribeShareGroupOffsetsRequestData();
        request.groups()
                .add(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(SimulatedQueue.GROUP)
                        .setTopics(null));
        coordinator.ask(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, 1, request, (_, response) -> {
            List<Integer> found = partitionsIn((DescribeShareGroupOffsetsResponseData) response.data());
            // A replaced coordinator may not know the group.
            if (found.isEmpty()) {
                cluster.time().afterMs(RETRY_MS, () -> run(then));
                return;
            }
            check(found.size() == topics.dataCount(), "Q20: a partition is missing in %s", response);
            SortedMap<Integer, Long> offsets = offsetsFor(chance.percent(15) ? List.of(chance.pick(found)) : found);
            cluster.trace("the operator resets the group to %s", offsets);
            alter(offsets, oracle.onResetRequested(offsets), then);
        });
    }

    private List<Integer> partitionsIn(DescribeShareGroupOffsetsResponseData described) {
        List<Integer> found = new ArrayList<>();
        for (var topic : described.groups().getFirst().topics()) {
            for (var partition : topic.partitions())
                found.add(topics.index(new TopicIdPartition(topic.topicId(), partition.partitionIndex(), "")));
        }
        return found.stream().sorted().toList();
    }

    private SortedMap<Integer, Long> offsetsFor(List<Integer> partitions) {
        Target target = chance.pick(List.of(Target.values()));
        SortedMap<Integer, Long> offsets = new TreeMap<>();
        for (int partition : partitions) {
            long endOffset = cluster.oracle().committedEndOffset(partition);
            offsets.put(
                    partition,
                    switch (target) {
                        case START -> 0L;
                        case END -> endOffset;
                        case OFFSET -> chance.between(0, endOffset);
                    });
        }
        return offsets;
    }

    private void alter(SortedMap<Integer, Long> offsets, Runnable onAcknowledged, Runnable then) {
        coordinator.ask(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, 0, requestOf(offsets), (error, response) -> {
            // An earlier attempt that is still running can fence this one.
            check(
                    error == Errors.NONE || error == Errors.NON_EMPTY_GROUP || error == Errors.FENCED_STATE_EPOCH,
                    "G3: the reset fails: %s",
                    response);
            if (error == Errors.NON_EMPTY_GROUP) cluster.reached().add(Situation.RESET_REJECTED);
            if (error == Errors.NONE) onAcknowledged.run();
            if (error == Errors.NONE || !members.isPaused()) then.run();
            else cluster.time().afterMs(RETRY_MS, () -> alter(offsets, onAcknowledged, then));
        });
    }

    private AlterShareGroupOffsetsRequestData requestOf(SortedMap<Integer, Long> offsets) {
        var request = new AlterShareGroupOffsetsRequestData().setGroupId(SimulatedQueue.GROUP);
        offsets.forEach((index, offset) -> {
            String name = topics.name(index);
            if (request.topics().find(name) == null)
                request.topics().add(new AlterShareGroupOffsetsRequestTopic().setTopicName(name));
            request.topics()
                    .find(name)
                    .partitions()
                    .add(new AlterShareGroupOffsetsRequestPartition()
                            .setPartitionIndex(topics.number(index))
                            .setStartOffset(offset));
        });
        return request;
    }
}

package io.chronik.metadata.controller.partitions;

import io.chronik.base.Cap;
import io.chronik.metadata.Command;
import io.chronik.metadata.Command.SetPartitionLeader.TopicElections;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/// Groups the elections of many partitions into commands that each fit in one record of the metadata log.
final class ElectionBatches {
    private static final Cap MAX_PARTITIONS_PER_COMMAND = Cap.of("metadata.elections-per-command", 10_000, 1);

    private final Map<Uuid, List<Command.Election>> gathered = new LinkedHashMap<>();
    private final List<Command> commands = new ArrayList<>();
    private int count;
    private long size;

    void add(Uuid topic, Command.Election election) {
        gathered.computeIfAbsent(topic, _ -> new ArrayList<>()).add(election);
        size++;
        if (MAX_PARTITIONS_PER_COMMAND.isReachedBy(++count)) finishCommand();
    }

    long size() {
        return size;
    }

    List<Command> commands() {
        finishCommand();
        return List.copyOf(commands);
    }

    private void finishCommand() {
        if (count == 0) return;
        List<TopicElections> topics = new ArrayList<>();
        gathered.forEach((topic, elections) -> topics.add(new TopicElections(topic, elections)));
        commands.add(new Command.SetPartitionLeader(topics));
        gathered.clear();
        count = 0;
    }
}

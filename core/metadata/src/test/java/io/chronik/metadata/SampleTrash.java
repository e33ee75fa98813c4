package io.chronik.metadata;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/// One or more samples of every [TrashCommand], in an order in which they apply.
final class SampleTrash {
    private static final Uuid EVENTS = new Uuid(3, 1);
    private static final Uuid EVENTS_OLD = new Uuid(3, 2);
    private static final Uuid FROM_SNAPSHOT = new Uuid(3, 3);

    private SampleTrash() {}

    static List<Command> all() {
        SortedMap<String, String> configs = new TreeMap<>(Map.of("retention.ms", "1000"));
        PartitionImage moving = new PartitionImage(List.of(2, 1), List.of(2), List.of(1), List.of(1), 1, 4, 6, 2);
        return List.of(
                new Command.CreateTopic("events", EVENTS, List.of(moving), configs),
                new TrashCommand.TrashTopic(EVENTS, 1_700_000_000_000L),
                new TrashCommand.RecordTransactionOutcome(
                        EVENTS, 5, new TransactionOutcome(4711, (short) 8, 3, true, (short) 2)),
                new TrashCommand.SetTrashedPartitions(
                        EVENTS, 0, List.of(new PartitionImage(List.of(2, 1), List.of(1), 1, 5, 7))),
                new TrashCommand.RestoreTopic(EVENTS, EVENTS_OLD, "events-old", configs),
                new TrashCommand.TrashTopic(EVENTS_OLD, 1_700_000_001_000L),
                new TrashCommand.DropTrashedReplicas(1),
                new TrashCommand.PurgeTopic(EVENTS_OLD),
                new TrashCommand.AddTrashedTopic(FROM_SNAPSHOT, "clicks", 1_700_000_002_000L, configs, "old-cluster"),
                new TrashCommand.AddTopicDeletion(FROM_SNAPSHOT, FROM_SNAPSHOT, "clicks", 1_700_000_002_000L, 1));
    }
}

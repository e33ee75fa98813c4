package io.chronik.metadata.codec;

import io.chronik.metadata.Command;
import io.chronik.metadata.TransactionOutcome;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.TrashCommand.AddTopicDeletion;
import io.chronik.metadata.TrashCommand.AddTrashedTopic;
import io.chronik.metadata.TrashCommand.DropTrashedReplicas;
import io.chronik.metadata.TrashCommand.PurgeTopic;
import io.chronik.metadata.TrashCommand.RecordTransactionOutcome;
import io.chronik.metadata.TrashCommand.RestoreTopic;
import io.chronik.metadata.TrashCommand.SetTrashedPartitions;
import io.chronik.metadata.TrashCommand.TrashTopic;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// The stored fields of each [TrashCommand].
final class TrashFormat {
    /// Version 1 of these commands has version 2 of [PartitionFormat].
    private static final int PARTITION_VERSIONS_AHEAD = 1;

    private TrashFormat() {}

    static void write(FieldWriter out, TrashCommand command) {
        switch (command) {
            case TrashTopic delete -> {
                out.uuid("topicId", delete.topicId());
                out.number("deletedMs", delete.deletedMs());
            }
            case SetTrashedPartitions set -> {
                out.uuid("topicId", set.topicId());
                out.number("firstPartition", set.firstPartition());
                out.objects("partitions", set.partitions(), PartitionFormat::write);
            }
            case RestoreTopic restore -> {
                out.uuid("topicId", restore.topicId());
                out.uuid("restoredId", restore.restoredId());
                out.string("name", restore.name());
                out.map("configs", restore.configs());
            }
            case PurgeTopic purge -> out.uuid("topicId", purge.topicId());
            case DropTrashedReplicas drop -> out.number("nodeId", drop.nodeId());
            case RecordTransactionOutcome(Uuid topicId, int endEpoch, TransactionOutcome outcome) -> {
                out.uuid("topicId", topicId);
                out.number("endEpoch", endEpoch);
                out.number("producerId", outcome.producerId());
                out.number("producerEpoch", outcome.producerEpoch());
                out.number("coordinatorEpoch", outcome.coordinatorEpoch());
                out.flag("commits", outcome.commits());
                out.number("transactionVersion", outcome.version());
            }
            case AddTrashedTopic add -> {
                out.uuid("topicId", add.topicId());
                out.string("name", add.name());
                out.number("deletedMs", add.deletedMs());
                out.map("configs", add.configs());
                out.string("link", add.link());
            }
            case AddTopicDeletion add -> {
                out.uuid("topicId", add.topicId());
                out.uuid("deletedId", add.deletedId());
                out.string("name", add.name());
                out.number("deletedMs", add.deletedMs());
                out.number("endEpoch", add.endEpoch());
            }
        }
    }

    /// Empty if `type` is not a command of the trash.
    static Optional<Command> read(String type, FieldReader in, long version) {
        return Optional.ofNullable(
                switch (type) {
                    case "TrashTopic" -> new TrashTopic(in.uuid("topicId"), in.number("deletedMs"));
                    case "SetTrashedPartitions" ->
                        new SetTrashedPartitions(
                                in.uuid("topicId"),
                                in.int32("firstPartition"),
                                in.objects(
                                        "partitions",
                                        one -> PartitionFormat.read(one, version + PARTITION_VERSIONS_AHEAD)));
                    case "RestoreTopic" ->
                        new RestoreTopic(
                                in.uuid("topicId"), in.uuid("restoredId"), in.string("name"), in.map("configs"));
                    case "PurgeTopic" -> new PurgeTopic(in.uuid("topicId"));
                    case "DropTrashedReplicas" -> new DropTrashedReplicas(in.int32("nodeId"));
                    case "RecordTransactionOutcome" ->
                        new RecordTransactionOutcome(in.uuid("topicId"), in.int32("endEpoch"), outcome(in));
                    case "AddTrashedTopic" ->
                        new AddTrashedTopic(
                                in.uuid("topicId"),
                                in.string("name"),
                                in.number("deletedMs"),
                                in.map("configs"),
                                in.string("link"));
                    case "AddTopicDeletion" ->
                        new AddTopicDeletion(
                                in.uuid("topicId"),
                                in.uuid("deletedId"),
                                in.string("name"),
                                in.number("deletedMs"),
                                in.int32("endEpoch"));
                    default -> null;
                });
    }

    private static TransactionOutcome outcome(FieldReader in) {
        return new TransactionOutcome(
                in.number("producerId"),
                int16(in, "producerEpoch"),
                in.int32("coordinatorEpoch"),
                in.flag("commits"),
                int16(in, "transactionVersion"));
    }

    private static short int16(FieldReader in, String name) {
        int value = in.int32(name);
        if (value != (short) value) throw new MalformedCommand("field " + name + " is not a 16-bit number: " + value);
        return (short) value;
    }
}

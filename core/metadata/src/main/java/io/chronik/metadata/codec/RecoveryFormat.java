package io.chronik.metadata.codec;

import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.recovery.Loss;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The fields of each [RecoveryCommand] on disk.
final class RecoveryFormat {
    private RecoveryFormat() {}

    static void write(FieldWriter out, RecoveryCommand command) {
        switch (command) {
            case RecoveryCommand.RecordRecovery(int generation, long timeMs, List<Integer> lostNodes) -> {
                out.number("generation", generation);
                out.number("timeMs", timeMs);
                out.numbers("lostNodes", lostNodes);
            }
            case RecoveryCommand.BeginRegrowth(Uuid topicId, int replicationFactor) -> {
                out.uuid("topicId", topicId);
                out.number("replicationFactor", replicationFactor);
            }
            case RecoveryCommand.EndRegrowth(Uuid topicId) -> out.uuid("topicId", topicId);
            case RecoveryCommand.RecordLoss(Loss loss) -> {
                out.string("cause", loss.cause().name());
                out.number("number", loss.number());
                out.number("timeMs", loss.timeMs());
                out.uuid("topicId", loss.topicId());
                out.number("partition", loss.partition());
                out.number("leaderEpoch", loss.leaderEpoch());
                out.number("fromOffset", loss.fromOffset());
                out.number("toOffset", loss.toOffset());
            }
        }
    }

    /// Null if `type` belongs to another family.
    static @Nullable RecoveryCommand read(String type, FieldReader in) {
        return switch (type) {
            case "RecordRecovery" ->
                new RecoveryCommand.RecordRecovery(
                        in.int32("generation"), in.number("timeMs"), in.numbers("lostNodes"));
            case "BeginRegrowth" ->
                new RecoveryCommand.BeginRegrowth(in.uuid("topicId"), in.int32("replicationFactor"));
            case "EndRegrowth" -> new RecoveryCommand.EndRegrowth(in.uuid("topicId"));
            case "RecordLoss" ->
                new RecoveryCommand.RecordLoss(new Loss(
                        LinkFormat.constant(Loss.Cause.class, in.string("cause")),
                        in.int32("number"),
                        in.number("timeMs"),
                        in.uuid("topicId"),
                        in.int32("partition"),
                        in.int32("leaderEpoch"),
                        in.number("fromOffset"),
                        in.number("toOffset")));
            default -> null;
        };
    }
}

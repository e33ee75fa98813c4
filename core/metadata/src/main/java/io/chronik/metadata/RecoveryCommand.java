package io.chronik.metadata;

import io.chronik.metadata.recovery.Loss;
import io.chronik.metadata.recovery.RecoveryImage;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.pcollections.PMap;

/// Changes to the [RecoveryImage]. All require [MetadataVersions#OPERATIONS] at least.
public sealed interface RecoveryCommand extends Command {

    /// The cluster has been recovered from a lost majority.
    record RecordRecovery(int generation, long timeMs, List<Integer> lostNodes) implements RecoveryCommand {
        public RecordRecovery {
            lostNodes = List.copyOf(lostNodes);
        }
    }

    /// The topic gets replicas as nodes join, until it has `replicationFactor` of them.
    record BeginRegrowth(Uuid topicId, int replicationFactor) implements RecoveryCommand {}

    /// The topic has regained its replicas, or no longer needs them.
    record EndRegrowth(Uuid topicId) implements RecoveryCommand {}

    record RecordLoss(Loss loss) implements RecoveryCommand {}

    default RecoveryImage applyTo(RecoveryImage image) {
        PMap<Uuid, Integer> factors = image.replicationFactors();
        return switch (this) {
            case RecordRecovery(int generation, long timeMs, List<Integer> lostNodes) ->
                new RecoveryImage(generation, timeMs, lostNodes, factors, image.losses());
            case RecordLoss(Loss loss) -> image.with(image.losses().with(loss));
            case BeginRegrowth(Uuid topicId, int factor) -> with(image, factors.plus(topicId, factor));
            case EndRegrowth(Uuid topicId) -> with(image, factors.minus(topicId));
        };
    }

    private static RecoveryImage with(RecoveryImage image, PMap<Uuid, Integer> factors) {
        return new RecoveryImage(image.generation(), image.timeMs(), image.lostNodes(), factors, image.losses());
    }

    /// The commands that rebuild `image`.
    static void snapshot(RecoveryImage image, Consumer<Command> out) {
        image.losses().all().map(RecordLoss::new).forEach(out);
        if (image.generation() == 0) return;
        out.accept(new RecordRecovery(image.generation(), image.timeMs(), image.lostNodes()));
        new TreeMap<>(image.replicationFactors()).forEach((id, factor) -> out.accept(new BeginRegrowth(id, factor)));
    }
}

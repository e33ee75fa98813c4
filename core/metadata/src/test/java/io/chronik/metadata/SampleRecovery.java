package io.chronik.metadata;

import io.chronik.metadata.recovery.Loss;
import java.util.List;
import org.apache.kafka.common.Uuid;

/// One sample of each [RecoveryCommand].
final class SampleRecovery {
    private SampleRecovery() {}

    static List<Command> all() {
        return List.of(
                new RecoveryCommand.RecordRecovery(1, 1_700_000_000_000L, List.of(2, 3)),
                new RecoveryCommand.BeginRegrowth(new Uuid(5, 1), 3),
                new RecoveryCommand.BeginRegrowth(new Uuid(5, 2), 2),
                new RecoveryCommand.EndRegrowth(new Uuid(5, 2)),
                new RecoveryCommand.RecordLoss(Loss.ofCluster(Loss.Cause.FORCED_PROMOTION, 1, 1_700_000_000_000L)),
                new RecoveryCommand.RecordLoss(
                        new Loss(Loss.Cause.UNCLEAN_ELECTION, 1, 1_700_000_001_000L, new Uuid(5, 1), 0, 4, 40, 50)));
    }
}

package io.chronik.server.trash;

import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.trash.MissedMarkers;
import io.chronik.metadata.controller.trash.RestoreDecision;
import io.chronik.metadata.controller.trash.TrashPurges;
import io.chronik.protocol.extension.Extension;
import io.chronik.quorum.controller.ControllerRequest;
import io.chronik.server.extension.ControllerDecision;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/// What a node asks the controller to do with the trash. Each can be repeated safely.
public sealed interface TrashChange {
    ControllerDecision<TrashChange, Result> DECISION = new ControllerDecision<>(
            new Extension<>(Tags.DECIDE_TRASH, "the trash for deleted topics", TrashChange.class, Result.class),
            TrashChange::decide);

    /// Changes nothing. Once it is complete, the node's image has every deletion that was acknowledged before.
    record CatchUp() implements TrashChange {}

    record Restore(RestoreDecision.Request request) implements TrashChange {}

    /// A user's purge of the topics with these names, or of those only the one with `id`.
    record Purge(Set<String> names, Optional<Uuid> id) implements TrashChange {}

    record FreeDisk(List<Uuid> ids) implements TrashChange {}

    record RecordOutcome(MissedMarkers.Ended transaction) implements TrashChange {}

    record Result(Optional<RestoreDecision.Restored> restored, List<TrashPurges.Purged> purged) {}

    private static Decision<Result> decide(TrashChange change, ControllerRequest.Context context) {
        ClusterImage image = context.newest();
        Result nothing = new Result(Optional.empty(), List.of());
        return switch (change) {
            case CatchUp() -> Decision.none(nothing);
            case Restore(var request) -> {
                var decided = RestoreDecision.decide(request, image, context.settings(), context.catalog());
                yield new Decision<>(decided.commands(), new Result(Optional.of(decided.reply()), List.of()));
            }
            case Purge(var names, var id) -> purged(TrashPurges.named(names, id, image));
            case FreeDisk(var ids) -> purged(TrashPurges.of(ids, TrashPurges.Reason.DISK, image));
            case RecordOutcome(var ended) -> new Decision<>(MissedMarkers.decide(ended, image), nothing);
        };
    }

    private static Decision<Result> purged(Decision<List<TrashPurges.Purged>> decided) {
        return new Decision<>(decided.commands(), new Result(Optional.empty(), decided.reply()));
    }
}

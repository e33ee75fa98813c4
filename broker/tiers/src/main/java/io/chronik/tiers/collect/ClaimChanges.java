package io.chronik.tiers.collect;

import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.extension.ControllerDecision;
import java.util.List;
import org.apache.kafka.common.Uuid;

/// Replaces the [StoreClaim] on the controller, by compare-and-set.
public final class ClaimChanges {
    /// The response is whether the metadata now has the new claim.
    public static final ControllerDecision<Change, Boolean> DECISION = new ControllerDecision<>(
            new Extension<>(Tags.DECIDE_STORE_CLAIM, "tiered storage", Change.class, Boolean.class),
            (change, context) -> decide(change, context.newest()));

    private ClaimChanges() {}

    /// @param expectedToken of the claim to replace, or the zero id if there is none
    public record Change(Uuid expectedToken, String url, long generation, Uuid token, Uuid previousToken) {
        StoreClaim claim() {
            return new StoreClaim(url, generation, token, previousToken);
        }
    }

    static Decision<Boolean> decide(Change change, ClusterImage image) {
        MetadataVersions.require(image, MetadataVersions.TIERS, "An object store");
        Uuid token = image.tiers().claim().map(StoreClaim::token).orElse(Ownership.NO_TOKEN);
        if (!token.equals(change.expectedToken())) return Decision.none(token.equals(change.token()));
        return new Decision<>(List.of(new TierCommand.SetStoreClaim(change.claim())), true);
    }
}

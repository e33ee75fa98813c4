package io.chronik.metadata.controller.links;

import static io.chronik.metadata.controller.links.LinkedCluster.LINK;
import static io.chronik.metadata.controller.links.LinkedCluster.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.link.MirrorState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class MirrorTransitionsTest {
    private final LinkedCluster cluster = new LinkedCluster(1, Map.of());
    private final Uuid orders = mirror();

    private Uuid mirror() {
        cluster.follow(LinkedCluster.topic("orders", 1));
        return cluster.idOf("orders");
    }

    @Test
    void nothingMakesAPromotedTopicAMirrorAgain() {
        // Given
        cluster.apply(MirrorTransitions.beginPromotion(cluster.image, orders, false, false));
        cluster.apply(MirrorTransitions.completePromotion(cluster.image, orders, List.of(), List.of(), 7));

        // When
        cluster.apply(MirrorTransitions.fail(cluster.image, orders, "late"));
        cluster.apply(MirrorTransitions.pause(cluster.image, NAME, _ -> true));
        cluster.apply(MirrorTransitions.resume(cluster.image, NAME, _ -> true));
        cluster.apply(MirrorTransitions.beginPromotion(cluster.image, orders, true, false));
        cluster.apply(MirrorTransitions.cancelPromotion(cluster.image, orders));
        cluster.apply(MirrorTransitions.completePromotion(cluster.image, orders, List.of(), List.of(), 8));

        // Then
        assertThat(cluster.stateOf("orders"))
                .isEqualTo(new MirrorState.Promoted(7, false, List.of(), Optional.empty()));
    }

    @Test
    void onlyForcePromotesAFailedMirrorAndIsNotTakenBack() {
        cluster.apply(MirrorTransitions.fail(cluster.image, orders, "truncated"));
        assertThat(MirrorTransitions.beginPromotion(cluster.image, orders, false, false))
                .isEmpty();

        cluster.apply(MirrorTransitions.beginPromotion(cluster.image, orders, true, false));
        cluster.apply(MirrorTransitions.cancelPromotion(cluster.image, orders));

        assertThat(cluster.stateOf("orders")).isEqualTo(new MirrorState.Promoting(true, false));
    }

    @Test
    void aPausedMirrorStaysPausedUnlessItsPromotionIsForced() {
        cluster.apply(MirrorTransitions.pause(cluster.image, NAME, _ -> true));

        cluster.apply(MirrorTransitions.beginPromotion(cluster.image, orders, false, false));
        cluster.apply(MirrorTransitions.cancelPromotion(cluster.image, orders));
        assertThat(cluster.stateOf("orders")).isEqualTo(new MirrorState.Paused());

        cluster.apply(MirrorTransitions.beginPromotion(cluster.image, orders, true, false));
        assertThat(cluster.stateOf("orders")).isEqualTo(new MirrorState.Promoting(true, false));
    }

    @Test
    void aCancelledPromotionCannotBeCompleted() {
        cluster.apply(MirrorTransitions.beginPromotion(cluster.image, orders, false, false));
        cluster.apply(MirrorTransitions.cancelPromotion(cluster.image, orders));

        assertThat(MirrorTransitions.completePromotion(cluster.image, orders, List.of(), List.of(), 0))
                .isEmpty();
    }

    @Test
    void aMirrorThatTheLinkNoLongerSelectsIsPaused() {
        cluster.apply(LinkDefinitions.alter(cluster.image, LINK, _ -> false, cluster.settings.memory()));

        assertThat(cluster.stateOf("orders")).isEqualTo(new MirrorState.Paused());
    }

    @Test
    void aRetriedCreationOrDeletionSucceeds() {
        assertThat(LinkDefinitions.create(cluster.image, LINK, cluster.settings.memory()))
                .isEmpty();
        assertThat(LinkDefinitions.delete(cluster.image, NAME, new Uuid(5, 5))).isEmpty();
    }

    @Test
    void linksNeedAFinalizedUpgrade() {
        assertThatThrownBy(() -> LinkDefinitions.checkNew(ClusterImage.EMPTY, NAME))
                .hasMessageContaining("chronik cluster upgrade finalize");
        assertThat(MetadataVersions.OF_THIS_RELEASE.requiredVersion().applyAsInt(new LinkCommand.SetLink(LINK)))
                .isEqualTo(MetadataVersions.OPERATIONS);
    }
}

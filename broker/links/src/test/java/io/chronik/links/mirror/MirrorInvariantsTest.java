package io.chronik.links.mirror;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.Invariant;
import io.chronik.metadata.link.Cutover;
import io.chronik.metadata.link.MirrorState;
import java.util.List;
import org.junit.jupiter.api.Test;

class MirrorInvariantsTest {
    @Test
    void aMirrorSkipsOnlyWhatItsSourceHasDeletedAndOnlyIfItMay() {
        MirrorInvariants.checkCopy(5, 5, 0, false);
        MirrorInvariants.checkCopy(0, 9, 9, true);
        assertViolates(() -> MirrorInvariants.checkCopy(0, 9, 8, true));
        assertViolates(() -> MirrorInvariants.checkCopy(5, 9, 9, false));
    }

    @Test
    void aMirrorDeletesOnlyWhatItsSourceHasDeleted() {
        MirrorInvariants.checkDeletion(5, 5);
        assertViolates(() -> MirrorInvariants.checkDeletion(6, 5));
    }

    @Test
    void onlyAForcedPromotionLosesAnything() {
        MirrorState unforced = new MirrorState.Promoting(false, true);
        MirrorInvariants.checkPromotion(unforced, List.of(new Cutover(5, 5, 0, 0)));
        for (Cutover lossy :
                List.of(new Cutover(4, 5, 1, 0), new Cutover(5, 5, 0, 1), new Cutover(5, Cutover.UNKNOWN, 0, 0))) {
            MirrorInvariants.checkPromotion(new MirrorState.Promoting(true, false), List.of(lossy));
            assertViolates(() -> MirrorInvariants.checkPromotion(unforced, List.of(lossy)));
        }
    }

    private static void assertViolates(Runnable step) {
        assertThatThrownBy(step::run).isInstanceOf(Invariant.Violation.class);
    }
}

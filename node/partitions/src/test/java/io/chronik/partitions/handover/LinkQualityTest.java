package io.chronik.partitions.handover;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LinkQualityTest {
    private final LinkQuality link = new LinkQuality(2_000);
    private long nowMs;

    /// The last connection responds after `lastMs`, and the others after `othersMs`.
    private boolean isBrokenAfter(int rounds, long othersMs, long lastMs) {
        for (int round = 0; round < rounds; round++, nowMs += 500) {
            int width = link.nextRound(nowMs);
            for (int slot = 0; slot < width; slot++)
                assertThat(link.begin(slot, nowMs)).isTrue();
            for (int slot = 0; slot < width; slot++)
                link.end(slot, true, nowMs + (slot == width - 1 ? lastMs : othersMs));
        }
        return link.isBroken(nowMs);
    }

    @Test
    void aBusyOrDistantPeerIsNotTakenForPacketLoss() {
        assertThat(isBrokenAfter(50, 400, 450)).isFalse();
    }

    @Test
    void lastingLossBreaksALinkUntilItHasBeenGoodForAsLong() {
        assertThat(isBrokenAfter(4, 1, 205)).isFalse();
        assertThat(isBrokenAfter(3, 1, 205)).isTrue();
        assertThat(isBrokenAfter(4, 1, 1)).isTrue();
        assertThat(isBrokenAfter(2, 1, 1)).isFalse();
        assertThat(link.nextRound(nowMs)).isOne();
    }
}

package io.chronik.cli.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.link.Promotion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PromotionTextTest {
    @Test
    void nothingIsLostOnlyIfTheSourcesEndIsKnown() {
        assertThat(losses(Optional.of(0L), Optional.of(9L), 0)).isEmpty();
        assertThat(losses(Optional.empty(), Optional.of(0L), 0))
                .get()
                .asString()
                .contains("unknown for 1 partition");
    }

    @Test
    void lostRecordsAndAbortedTransactionsAreCounted() {
        assertThat(losses(Optional.of(3L), Optional.empty(), 1)).contains("lost 3 records; aborted 1 open transaction");
        assertThat(losses(Optional.empty(), Optional.of(5L), 0))
                .get()
                .asString()
                .startsWith("lost at least 5 records");
    }

    @Test
    void equalEndOffsetsAreNoProof() {
        var topic = new Promotion.Topic("orders", 0, false, List.of(), Optional.empty(), List.of());

        assertThat(PromotionText.losses(topic).orElseThrow()).contains("chronik link verify");
    }

    private static Optional<String> losses(Optional<Long> lost, Optional<Long> lastKnownLag, int aborted) {
        var partition = new Promotion.Partition(0, 10, lost.map(count -> 10 + count), lost, lastKnownLag, aborted);
        return PromotionText.losses(
                new Promotion.Topic("orders", 0, true, List.of(partition), Optional.of(true), List.of()));
    }
}

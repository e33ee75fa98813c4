package io.chronik.partitions.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BatchVoteTest {
    private static final Fingerprint FIRST = new Fingerprint(0, 10, 1);
    private static final Fingerprint SECOND = new Fingerprint(10, 20, 2);
    private static final Fingerprint STRAY = new Fingerprint(12, 15, 3);

    @Test
    void twoReplicasOutvoteTheThirdOnlyWhereItDiffers() {
        BatchVote vote =
                BatchVote.of(Map.of(1, List.of(FIRST, STRAY), 2, List.of(FIRST, SECOND), 3, List.of(FIRST, SECOND)), 3);

        assertThat(vote).isEqualTo(new BatchVote(Map.of(1, List.of(STRAY)), List.of()));
    }

    @Test
    void oneReplicaOutvotesNobody() {
        BatchVote vote = BatchVote.of(Map.of(1, List.of(STRAY), 2, List.of(SECOND)), 2);

        assertThat(vote).isEqualTo(new BatchVote(Map.of(), List.of(SECOND, STRAY)));
    }

    @Test
    void aBatchThatOthersHaveCompactedIsNoContradiction() {
        BatchVote vote = BatchVote.of(Map.of(1, List.of(FIRST, SECOND), 2, List.of(SECOND), 3, List.of(SECOND)), 3);

        assertThat(vote).isEqualTo(new BatchVote(Map.of(), List.of()));
    }
}

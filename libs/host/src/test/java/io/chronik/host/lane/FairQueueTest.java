package io.chronik.host.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    @Test
    void aClientThatFillsTheQueueDelaysAnotherByOneTurn() {
        FairQueue queue = new FairQueue(1, 4);
        List<FairQueue.Turn> greedy =
                Stream.generate(() -> queue.enter("a")).limit(6).toList();
        assertThat(greedy.get(5)).isCompletedWithValue(false);
        assertThat(greedy.get(4)).isNotDone();

        FairQueue.Turn other = queue.enter("b");

        assertThat(greedy.get(4)).isCompletedWithValue(false);
        queue.leave(greedy.get(4));
        queue.leave(greedy.get(0));
        assertThat(other).isNotDone();
        queue.leave(greedy.get(1));
        assertThat(other).isCompletedWithValue(true);

        greedy.forEach(queue::leave);
        assertThat(queue.waitingCount()).isZero();
        assertThat(queue.runningCount()).isOne();
    }

    @Test
    void aClientsOnlyRequestKeepsItsPlace() {
        FairQueue queue = new FairQueue(1, 1);
        assertThat(queue.enter("a")).isCompletedWithValue(true);
        FairQueue.Turn waiting = queue.enter("b");

        assertThat(queue.enter("c")).isCompletedWithValue(false);
        assertThat(waiting).isNotDone();
    }
}

package io.chronik.net.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Lane;
import io.chronik.host.lane.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllLoopsLaneTest {
    private final VirtualTime time = new VirtualTime();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aTimerIsLateForAsLongAsAnyLoopStalls(int stalled) {
        // Given
        var loops = List.of(time.pausableLane(), time.pausableLane(), time.pausableLane());
        Lane all = new AllLoopsLane(loops);
        List<Long> ranAtMs = new ArrayList<>();
        long startMs = time.nowMs();
        all.after(200, () -> ranAtMs.add(time.nowMs() - startMs));

        // When
        loops.get(stalled).hold();
        time.advance(3_000);
        loops.get(stalled).goOn();
        time.settle();

        // Then
        assertThat(ranAtMs).containsExactly(3_000L);
    }
}

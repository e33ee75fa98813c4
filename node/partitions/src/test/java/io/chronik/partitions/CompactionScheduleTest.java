package io.chronik.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CompactionScheduleTest {
    private final AtomicReference<List<Integer>> changed =
            new AtomicReference<>(IntStream.range(0, 1_000).boxed().toList());
    private final AtomicInteger visits = new AtomicInteger();
    private final AtomicLong clockMs = new AtomicLong(50);
    private final CompactionSchedule<Integer> schedule = new CompactionSchedule<>(
            () -> changed.getAndSet(List.of()), _ -> visits.incrementAndGet() > 0, clockMs::get);

    @BeforeEach
    void checkAll() {
        for (int replica : schedule.due()) schedule.onChecked(replica, 100L + replica);
        visits.set(0);
    }

    @Test
    void onlyAChangeOrADeadlineMakesAReplicaDueUntilItIsChecked() {
        assertThat(schedule.due()).isEmpty();

        changed.set(List.of(700));
        clockMs.set(101);

        assertThat(schedule.due()).containsExactly(700, 0, 1);
        assertThat(visits).hasValue(1);
        schedule.onChecked(0, 200);
        assertThat(schedule.due()).containsExactly(700, 1);
    }

    @Test
    void aClockThatIsSetBackMakesAllDue() {
        clockMs.set(10);

        assertThat(schedule.due()).hasSize(1_000);
    }

    @Test
    void aLateCheckDoesNotBringBackARemovedReplica() {
        schedule.remove(0);
        schedule.onChecked(0, 0);
        clockMs.set(100);

        assertThat(schedule.due()).isEmpty();
        assertThat(schedule.replicas()).hasSize(999);
    }
}

package io.chronik.sql.copies.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.history.LeaderState.EpochStart;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CopyPlansTest {
    @Test
    void theActiveSegmentIsDueWhenItHasSettledAndNotTooOften() {
        TailSchedule schedule = new TailSchedule(100);

        assertThat(schedule.dueOffset(log(0, 10), 0)).isEqualTo(10);
        assertThat(schedule.dueOffset(log(0, 20), 50)).isEqualTo(10);
        assertThat(schedule.dueOffset(log(0, 20), 150)).isEqualTo(20);
        assertThat(schedule.dueOffset(log(0, 30), 200)).isEqualTo(20);
        assertThat(schedule.dueOffset(log(0, 30), 649)).isEqualTo(20);
        assertThat(schedule.dueOffset(log(0, 30), 650)).isEqualTo(30);
    }

    @Test
    void underConstantWritesClosedSegmentsAreDueAtOnceAndTheRestAfterALongWait() {
        TailSchedule schedule = new TailSchedule(100);
        assertThat(schedule.dueOffset(log(0, 0), 0)).isZero();

        for (int nowMs = 50; nowMs < 3_050; nowMs += 50)
            assertThat(schedule.dueOffset(log(40, nowMs), nowMs)).isEqualTo(40);
        assertThat(schedule.dueOffset(log(40, 3_050), 3_050)).isEqualTo(3_050);
    }

    @Test
    void columnsThatKeepChangingCostATenthOfTheTime() {
        LayoutRefresh refresh = new LayoutRefresh();
        refresh.onLayout(2);
        refresh.update(List.of(file(1)), 0);
        assertThat(refresh.isOutdated(file(1))).isTrue();

        refresh.onLayout(3);
        refresh.update(List.of(file(2)), 100);
        refresh.update(List.of(file(2)), 999);
        assertThat(refresh.isOutdated(file(2))).isFalse();
        refresh.update(List.of(file(2)), 1_000);
        assertThat(refresh.isOutdated(file(2))).isTrue();
    }

    @Test
    void theNameOfAFileIsItsFormat() {
        String name = "0000000000000000005-0000000000000000009-v2-11-3-0-ffffffffffffffff-4-900-800-fffffffe.parquet";

        assertThat(CopyFile.parse(name)).contains(file(-1));
        assertThat(CopyFile.parse(name.replace("v2", "v1"))).isEmpty();
        Random random = new Random(1);
        for (int i = 0; i < 2_000 * Integer.getInteger("test.scale", 1); i++) {
            int at = random.nextInt(name.length());
            String changed = name.substring(0, at)
                    + String.valueOf("09f-/.v".charAt(random.nextInt(7))).repeat(random.nextInt(20))
                    + name.substring(at + 1);
            CopyFile.parse(changed).ifPresent(file -> assertThat(file.name()).isEqualTo(changed));
        }
    }

    @Test
    void theLargestPartitionLosesItsOldestFilesAndSkipsItsBacklog() {
        var partitions = List.of(
                new CachePlanner.Cached<>("small", List.of(sized(0, 100)), 10),
                new CachePlanner.Cached<>("large", List.of(sized(0, 200), sized(10, 200)), 20),
                new CachePlanner.Cached<>("behind", List.of(sized(0, 150), sized(10, 150)), 1_000));

        assertThat(new CachePlanner(800).evict(partitions)).isEmpty();
        assertThat(new CachePlanner(450).evict(partitions))
                .containsExactly(
                        new CachePlanner.Eviction<>("large", sized(0, 200), 10),
                        new CachePlanner.Eviction<>("behind", sized(0, 150), 980));
        assertThat(new CachePlanner(0).evict(partitions)).hasSize(5);
    }

    @Test
    void roomIsRefilledOnceUnlessAnEvictionHasMadeIt() {
        CachePlanner planner = new CachePlanner(1_000);
        assertThat(planner.shouldRefill(900)).isFalse();
        assertThat(planner.evict(List.of(new CachePlanner.Cached<>("one", List.of(sized(0, 900), sized(10, 400)), 20))))
                .hasSize(1);

        assertThat(planner.shouldRefill(400)).isFalse();
        assertThat(planner.shouldRefill(150)).isFalse();
        assertThat(planner.shouldRefill(149)).isTrue();
        assertThat(planner.shouldRefill(149)).isFalse();
    }

    private static CopyFile sized(long start, long sizeBytes) {
        return new CopyFile(start, start + 10, Origin.of(0, 0, 0, 0), 0, 10, 0, sizeBytes, 0);
    }

    private static CopyFile file(long layout) {
        return new CopyFile(5, 9, Origin.of(11, 2, 0, 0), layout, 4, 900, 800, -2);
    }

    private static LeaderLog log(long sealedEnd, long end) {
        return LeaderLogs.of(0, 0, end, end, sealedEnd, -1, List.of(new EpochStart(0, 0)));
    }
}

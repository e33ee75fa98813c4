package io.chronik.server.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.log.disk.DiskFull;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceLimits;
import io.chronik.log.space.SpaceUse;
import io.chronik.log.space.SpaceUser;
import io.chronik.log.space.Writer;
import io.chronik.protocol.disk.DiskStatus.Disk;
import io.chronik.protocol.disk.DiskStatus.Forecast;
import io.chronik.protocol.disk.DiskStatus.TopicBytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DiskUseTest {
    private static final long GIB = 1L << 30;

    private long freeBytes = 40 * GIB;
    private final DiskSpace space = new DiskSpace(() -> new DiskSpace.Usage(freeBytes, 100 * GIB));

    private static final class Files implements SpaceUser {
        long sizeBytes;
        long markBytes;
        int measured;

        @Override
        public long sizeBytes() {
            measured++;
            return sizeBytes;
        }

        @Override
        public long minFreeBytes(SpaceLimits limits) {
            return markBytes;
        }

        @Override
        public void free(long bytes) {}
    }

    private Files register(SpaceUse use, long sizeGib, long markGib) {
        Files files = new Files();
        files.sizeBytes = sizeGib * GIB;
        files.markBytes = markGib * GIB;
        space.relief().register(use, files);
        return files;
    }

    private Disk disk() {
        return new DiskBreakdown(space.report(), Map.of("a", 10 * GIB, "b", 20 * GIB), 5 * GIB).of(1, Optional.empty());
    }

    @Test
    void nothingIsCountedTwice() {
        register(SpaceUse.CACHES, 3, 2);
        register(SpaceUse.UPLOADED, 8, 2);
        register(SpaceUse.HELD, 9, 2);
        register(SpaceUse.TRASH, 4, 2);

        Disk disk = disk();

        assertThat(disk.logsBytes()).isEqualTo(30 * GIB);
        assertThat(disk.largestTopics()).extracting(TopicBytes::topic).containsExactly("b", "a");
        assertThat(disk.otherDataBytes()).isEqualTo((5 - 3) * GIB);
        assertThat(disk.otherProgramsBytes()).isEqualTo((60 - 30 - 5 - 4) * GIB);
    }

    @Test
    void theFirstKindGoesAtTheHighestMarkOfThoseThatHaveSomething() {
        register(SpaceUse.CACHES, 3, 2);
        register(SpaceUse.UPLOADED, 0, 25);
        register(SpaceUse.HELD, 20, 10);

        assertThat(disk().next()).hasValueSatisfying(next -> {
            assertThat(next.kind()).isEqualTo("caches");
            assertThat(next.belowFreeBytes()).isEqualTo(10 * GIB);
        });
    }

    @Test
    void waitingWorkSaysWhatItLacksAndHidesItsTopic() {
        long bytes = space.roomBytes(Writer.BACKGROUND) + GIB;
        for (String work : List.of("the compaction of a-0", "the compaction of b-0", "the copy of gone-0"))
            assertThatThrownBy(() -> space.require(Writer.BACKGROUND, work, bytes))
                    .isInstanceOf(DiskFull.class);

        Disk seen = new DiskReportFilter(Set.of("a", "b")::contains, name -> name.equals("a") || name.startsWith("b-"))
                .of(disk());

        assertThat(seen.waiting())
                .allMatch(task -> task.neededBytes() == GIB)
                .extracting(task -> task.task())
                .containsExactly("the compaction of a-0", "a task", "a task");
        assertThat(seen.largestTopics()).extracting(TopicBytes::topic).containsExactly("a");
    }

    @Test
    void onlyGrowthThatWouldBeMissedTakesHeadroom() {
        Files uploaded = register(SpaceUse.UPLOADED, 0, 25);
        Files indexes = register(SpaceUse.SEARCH_INDEXES, 0, 2);
        Headroom headroom = new Headroom(space);
        long before = headroom.measureBytes();

        uploaded.sizeBytes += 5 * GIB;
        indexes.sizeBytes += GIB;
        freeBytes -= 6 * GIB;

        assertThat(headroom.measureBytes()).isEqualTo(before - GIB);
    }

    @Test
    void anIdleNodeDoesNotMeasureItsUsersAgain() {
        Files caches = register(SpaceUse.CACHES, 1, 2);
        Headroom headroom = new Headroom(space);
        long before = headroom.measureBytes();
        caches.measured = 0;

        freeBytes -= 4_096;

        assertThat(headroom.measureBytes()).isEqualTo(before - 4_096);
        assertThat(caches.measured).isZero();
    }

    @Test
    void aStalledDiskIsMeasuredOnceAndLeavesTheForecast() {
        CompletableFuture<Disk> stalled = new CompletableFuture<>();
        AtomicInteger started = new AtomicInteger();
        DiskUseMetrics metrics = new DiskUseMetrics(
                space,
                () -> {
                    started.incrementAndGet();
                    return stalled;
                },
                () -> Optional.of(new Forecast(1_000, 1, 60_000, true)));

        assertThat(scrape(metrics)).containsExactly("chronik_disk_full_in_seconds");
        assertThat(scrape(metrics)).containsExactly("chronik_disk_full_in_seconds");
        stalled.complete(disk());
        assertThat(scrape(metrics)).contains("chronik_disk_used_bytes");
        assertThat(started).hasValue(1);
    }

    private static List<String> scrape(DiskUseMetrics metrics) {
        MetricFamilies families = new MetricFamilies();
        metrics.collect(families);
        return families.build().stream()
                .map(each -> each.getMetadata().getName())
                .toList();
    }
}

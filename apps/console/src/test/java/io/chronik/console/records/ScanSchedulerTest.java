package io.chronik.console.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ScanSchedulerTest {
    private static final Duration LONG = Duration.ofHours(1);

    private final AtomicLong nowNs = new AtomicLong();
    private final ScanScheduler scans = new ScanScheduler(256 << 20, new ScanThrottle(1, () -> 0, () -> 0), nowNs::get);
    private final List<String> finished = new CopyOnWriteArrayList<>();

    private void work(int seconds) {
        nowNs.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    /// Returns once the request waits for its turn.
    private Thread queue(String name, int seconds) {
        int before = scans.waiting();
        Thread request = Thread.startVirtualThread(() -> {
            try (ScanScheduler.Scan scan = scans.begin(LONG, LONG, 1)) {
                work(seconds);
                scan.onProgress(0);
                finished.add(name);
            }
        });
        while (scans.waiting() == before) Thread.onSpinWait();
        return request;
    }

    @Test
    void aShortPageOvertakesLongSearches() throws InterruptedException {
        try (ScanScheduler.Scan first = scans.begin(LONG, LONG, 1)) {
            work(20);
            Thread second = queue("second search", 5);
            Thread page = queue("page", 0);

            assertThat(first.allowsStep(0, 1 << 20)).isTrue();

            assertThat(finished).containsExactly("page", "second search");
            second.join();
            page.join();
        }
    }

    @Test
    void aSearchThatHoldsTooMuchToBeSuspendedEndsWhenOthersWait() throws InterruptedException {
        Thread page;
        try (ScanScheduler.Scan search = scans.begin(LONG, LONG, 1)) {
            work(1);
            assertThat(search.allowsStep(0, 100 << 20)).isTrue();
            work(1);
            page = queue("page", 0);

            search.onProgress(100 << 20);
            assertThat(search.allowsStep(0, 100 << 20)).isFalse();
            assertThat(finished).isEmpty();
        }
        page.join();
        assertThat(finished).containsExactly("page");
    }

    @Test
    void aScanOfLargeDataDelaysOnlyOtherScansOfLargeData() {
        try (ScanScheduler.Scan large = scans.begin(LONG, LONG, 1)) {
            assertThat(large.allowsLargeData()).isTrue();

            try (ScanScheduler.Scan next = scans.begin(Duration.ZERO, LONG, 1)) {
                assertThat(next.allowsLargeData()).isFalse();
                assertThatThrownBy(() -> next.awaitLargeData(0)).hasMessageContainingAll("busy", "2 MiB");
            }
        }
        try (ScanScheduler.Scan later = scans.begin(Duration.ZERO, LONG, 1)) {
            later.awaitLargeData(0);
            assertThat(later.allowsLargeData()).isTrue();
        }
    }

    @Test
    void aRequestThatGetsNoTurnIsToldTheLimit() {
        try (var _ = scans.begin(LONG, LONG, 1)) {
            assertThatThrownBy(() -> scans.begin(Duration.ZERO, LONG, 1))
                    .hasMessageContainingAll("busy", "1 request(s) at a time", "512 MiB of heap");
        }
    }
}

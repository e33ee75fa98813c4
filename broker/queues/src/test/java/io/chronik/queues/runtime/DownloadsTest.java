package io.chronik.queues.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DownloadsTest {
    private final Downloads downloads = new Downloads();

    @Test
    void downloadsThatEndWithoutAReadAreAnOutageUntilOneIsRead() {
        for (long nowMs = 0; nowMs < 5_000; nowMs += 1_000) {
            downloads.onStarted(7, nowMs);
            assertThat(downloads.overdueOffset(nowMs)).isEqualTo(-1);
            downloads.onEnded(7, nowMs + 1_000);
        }

        downloads.onRead(100);
        assertThat(downloads.overdueOffset(5_000)).as("after a local read").isEqualTo(7);
        downloads.onStarted(7, 60_000);
        assertThat(downloads.overdueOffset(60_000)).as("for a slow worker").isEqualTo(7);
        downloads.onRead(7);
        assertThat(downloads.overdueOffset(60_000)).isEqualTo(-1);
    }

    @Test
    void aDownloadThatHangsIsAnOutageAndOneThatNobodyReadsIsNone() {
        downloads.onStarted(7, 0);
        downloads.onEnded(7, 10);
        assertThat(downloads.overdueOffset(5_005)).isEqualTo(-1);

        downloads.onStarted(7, 60_000);
        assertThat(downloads.overdueOffset(64_000)).isEqualTo(-1);
        assertThat(downloads.overdueOffset(65_000)).isEqualTo(7);
    }
}

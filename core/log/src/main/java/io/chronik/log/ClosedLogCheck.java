package io.chronik.log;

import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.OverlayDisk;
import io.chronik.log.read.LogState;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.DamagedRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/// Verifies a partition that has no open log. It changes no file and keeps none open, so the partition can be opened,
/// renamed or deleted at any time, which then looks like damage. So it logs none. Used by one thread; its methods
/// block.
public final class ClosedLogCheck {
    private final LogState log;
    private final long committedEndOffset;

    ClosedLogCheck(LogServices services, Path directory, TopicIdPartition id, long committedEndOffset) {
        this.committedEndOffset = committedEndOffset;
        // Of the topic's settings, recovery needs only whether there may be gaps.
        LogSettings settings = LogSettings.defaults()
                .withCompaction(new LogSettings.CompactionSettings(true, 0, Long.MAX_VALUE, 1, Long.MAX_VALUE));
        this.log = SingleLog.open(
                        new OverlayDisk(services.disk()),
                        directory,
                        id,
                        settings,
                        services.options(),
                        0,
                        new NoBackground(),
                        services.indexes(),
                        services.pacer(),
                        false)
                .view();
        closeFiles();
    }

    public long startOffset() {
        return log.startOffset();
    }

    public long endOffset() {
        return log.endOffset();
    }

    /// See [LogView#verify].
    public LogView.Verified verify(long fromOffset, int maxBytes) {
        try {
            return log.verify(fromOffset, Long.MAX_VALUE, maxBytes, (_, _) -> {});
        } finally {
            closeFiles();
        }
    }

    /// What has been found so far, including committed records that are missing at the end.
    public List<DamagedRange> damage() {
        List<DamagedRange> found = new ArrayList<>(log.damage());
        if (committedEndOffset > log.endOffset())
            found.add(new DamagedRange(log.endOffset(), 0, 0, log.endOffset(), committedEndOffset));
        return found;
    }

    /// A sweep closes what has not been used since the one before.
    private void closeFiles() {
        for (int i = 0; i < 2; i++) log.files().openFiles().sweep();
    }

    private static final class NoBackground implements BackgroundExecutor {
        @Override
        public void execute(Runnable task) {}

        @Override
        public void after(long delayMs, Runnable task) {}

        @Override
        public void close() {}
    }
}

package io.chronik.links.fetch;

import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs that a link's partitions are retrying, once a minute while it lasts, and once when it is over.
final class ProblemLog {
    private static final Logger LOG = LoggerFactory.getLogger(ProblemLog.class);
    /// A leader change at the source is over before it is logged.
    private static final long FIRST_MS = 2_000;

    private static final long REPEAT_MS = 60_000;

    private final String link;
    private long nextLineMs = Long.MAX_VALUE;
    private boolean logged;

    ProblemLog(String link) {
        this.link = link;
    }

    void check(Collection<MirrorTask> tasks, long nowMs) {
        List<MirrorTask> retrying = tasks.stream()
                .filter(task -> task.isRunning() && !task.status().problem().isEmpty())
                .toList();
        if (retrying.isEmpty()) {
            if (logged && tasks.stream().anyMatch(MirrorTask::isRunning))
                LOG.atInfo().addKeyValue("link", link).log("the link can read its source again");
            logged = false;
            nextLineMs = Long.MAX_VALUE;
        } else if (nextLineMs == Long.MAX_VALUE) {
            nextLineMs = nowMs + FIRST_MS;
        } else if (nowMs >= nextLineMs) {
            LOG.atWarn()
                    .addKeyValue("link", link)
                    .addKeyValue("partitions", retrying.size())
                    .addKeyValue("partition", retrying.getFirst().name())
                    .addKeyValue("reason", retrying.getFirst().status().problem())
                    .log("the link cannot read partitions from its source; will retry");
            logged = true;
            nextLineMs = nowMs + REPEAT_MS;
        }
    }
}

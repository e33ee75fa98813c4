package io.chronik.metadata.share;

import java.util.List;

/// Marks a topic that has come here with its records, but without the state of its share groups. Its delayed jobs are
/// held for a while, so that the groups can subscribe again. The mark lasts as long as the topic, also in the trash.
///
/// @param dueHeaders in which groups that may not exist here have read due times; sorted and distinct
public record AwaitedGroups(long sinceMs, List<String> dueHeaders) {
    private static final long WAIT_MS = 7 * 24 * 3_600_000L;

    public AwaitedGroups {
        dueHeaders = dueHeaders.stream().distinct().sorted().toList();
    }

    /// When the holds yield.
    public long endMs() {
        return sinceMs + WAIT_MS;
    }

    /// The jobs are still looked for after the end, so that their deletion is reported.
    public boolean isOver(long nowMs) {
        return nowMs - endMs() >= WAIT_MS;
    }
}

package io.chronik.sql.copies.plan;

import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/// Decides when a topic's files are written again because its columns have changed. Columns that are inferred from a
/// sample can change all the time, so the files are rewritten in passes, which take at most a tenth of the time.
/// Meanwhile queries still read those columns of a file that have not changed. Not thread-safe.
public final class LayoutRefresh {
    private static final int PAUSE_FACTOR = 9;

    private final Set<CopyFile> outdated = new HashSet<>();
    private OptionalLong layout = OptionalLong.empty();
    private long beganMs;
    private long nextPassMs = Long.MIN_VALUE;

    /// The topic's layout when it was last looked at.
    public OptionalLong layout() {
        return layout;
    }

    public void onLayout(long current) {
        layout = OptionalLong.of(current);
    }

    /// Begins or ends a pass.
    public void update(List<CopyFile> files, long nowMs) {
        if (layout.isEmpty()) return;
        List<CopyFile> others = files.stream()
                .filter(file -> file.layout() != layout.getAsLong())
                .toList();
        if (!outdated.isEmpty()) {
            outdated.retainAll(new HashSet<>(others));
            if (outdated.isEmpty()) nextPassMs = nowMs + PAUSE_FACTOR * (nowMs - beganMs);
        } else if (nowMs >= nextPassMs) {
            outdated.addAll(others);
            beganMs = nowMs;
        }
    }

    public boolean isOutdated(CopyFile file) {
        return outdated.contains(file);
    }
}

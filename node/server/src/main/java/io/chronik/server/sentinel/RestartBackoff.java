package io.chronik.server.sentinel;

import java.util.OptionalLong;

/// The backoff before a sentinel that has exited is restarted. There are a few attempts with growing pauses, and
/// the count resets after a sentinel has run for an hour.
final class RestartBackoff {
    private static final long FIRST_PAUSE_MS = 1_000;
    private static final int RESTARTS = 5;
    private static final long LONG_LIFE_MS = 3_600_000;

    private int ended;

    /// Empty if there are no attempts left. `livedMs` is how long the last sentinel ran.
    OptionalLong pauseMs(long livedMs) {
        if (livedMs >= LONG_LIFE_MS) ended = 0;
        return ended >= RESTARTS ? OptionalLong.empty() : OptionalLong.of(FIRST_PAUSE_MS << ended++);
    }
}

package io.chronik.tiers.copy;

/// What uploads are to copy: the offsets [startOffset, endOffset), which the log had at the wall-clock time `timeMs`.
record Goal(long startOffset, long endOffset, long timeMs) {}

package io.chronik.log.space;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/// The work that was refused room. It counts as waiting until the room is there, or it stops asking. Thread-safe.
public final class WaitingWork {
    /// Longer than any work pauses between two attempts.
    private static final long FORGET_MS = 120_000;

    /// @param work such as "the compaction of orders-0"
    /// @param freeBytes the free space at which it can go on
    public record Wait(String work, long freeBytes, long sinceMs, long askedMs) {}

    private final Map<String, Wait> waits = new ConcurrentSkipListMap<>();

    WaitingWork() {}

    void onRefused(String work, long freeBytes, long nowMs) {
        waits.merge(
                work,
                new Wait(work, freeBytes, nowMs, nowMs),
                (was, _) -> new Wait(work, freeBytes, was.sinceMs, nowMs));
    }

    void onGranted(String work) {
        waits.remove(work);
    }

    void retain(long freeBytes, long nowMs) {
        waits.values().removeIf(wait -> wait.freeBytes <= freeBytes || nowMs - wait.askedMs > FORGET_MS);
    }

    List<Wait> all() {
        return List.copyOf(waits.values());
    }

    /// The most free space that any has needed since `sinceMs`.
    long lastingBytes(long sinceMs) {
        return waits.values().stream()
                .filter(wait -> wait.sinceMs <= sinceMs)
                .mapToLong(Wait::freeBytes)
                .max()
                .orElse(0);
    }

    /// The most that any of them needs free, among those that a disk of `totalBytes` could satisfy.
    long wantedBytes(long totalBytes) {
        return waits.values().stream()
                .mapToLong(Wait::freeBytes)
                .filter(bytes -> bytes < totalBytes)
                .max()
                .orElse(0);
    }
}

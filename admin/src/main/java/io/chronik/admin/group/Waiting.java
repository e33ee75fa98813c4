package io.chronik.admin.group;

import io.chronik.admin.record.Found;
import io.chronik.admin.record.Log;
import io.chronik.admin.record.Search;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The record that a group is to read next in a partition, by its time; empty when only ends of transactions are left.
public record Waiting(OptionalLong timestampMs) {
    public static Waiting at(Log log, long committed) {
        return new Waiting(Search.first(log, committed, 0).stream()
                .mapToLong(Found::timestamp)
                .findFirst());
    }

    /// The lag in seconds; null for a record without a time.
    public @Nullable Long seconds(long nowMs) {
        long sinceMs = timestampMs.orElse(nowMs);
        return sinceMs < 0 ? null : Long.valueOf(Math.max(0, nowMs - sinceMs) / 1_000);
    }
}

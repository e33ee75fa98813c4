package io.chronik.replication.holds;

import java.util.Locale;
import java.util.OptionalLong;

/// Why data is held. The kind says which deleters a hold binds, and when it yields.
public enum HoldKind {
    DELAYED_JOBS("delayed jobs"),
    /// These jobs wait, or have waited, for an earlier job of their key.
    HELD_BACK_JOBS("held-back jobs"),
    RETRIED_JOBS("jobs in back-off"),
    /// Their dead letters are not written yet.
    FAILED_JOBS("failed jobs"),
    REDRIVEN_JOBS("redriven jobs"),
    /// Their retention counts from the failure.
    DEAD_LETTERS("dead letters"),
    PENDING_UPLOAD("pending uploads"),
    /// The records that a deleted topic has in the object store.
    TIERED_HISTORY("tiered history"),
    BACKUP_POINT("a backup point"),
    RESTORED_CLUSTER("a restored cluster"),
    QUERY("a running query"),
    ICEBERG_TABLE("an Iceberg table"),
    /// The holder cannot tell yet what it needs.
    UNKNOWN("unknown needs");

    private static final long HOUR_MS = 3_600_000;

    private final String text;

    HoldKind(String text) {
        this.text = text;
    }

    /// The kind's name in a message.
    public String text() {
        return text;
    }

    /// The kind's name in metrics and JSON.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Whether the holder is a share group.
    public boolean isOfGroup() {
        return switch (this) {
            case DELAYED_JOBS, HELD_BACK_JOBS, RETRIED_JOBS, FAILED_JOBS, REDRIVEN_JOBS, DEAD_LETTERS -> true;
            case PENDING_UPLOAD, TIERED_HISTORY, BACKUP_POINT, RESTORED_CLUSTER, QUERY, ICEBERG_TABLE, UNKNOWN -> false;
        };
    }

    public boolean binds(Deleter deleter) {
        boolean isRetention = deleter == Deleter.LOCAL_RETENTION || deleter == Deleter.STORE_RETENTION;
        return switch (this) {
            case DELAYED_JOBS, HELD_BACK_JOBS, RETRIED_JOBS, FAILED_JOBS, REDRIVEN_JOBS, QUERY ->
                isRetention || deleter == Deleter.COMPACTION;
            case ICEBERG_TABLE -> isRetention || deleter == Deleter.MIRROR_RETENTION || deleter == Deleter.COMPACTION;
            case DEAD_LETTERS -> isRetention;
            case PENDING_UPLOAD ->
                deleter == Deleter.LOCAL_RETENTION || deleter == Deleter.DISK_RELIEF || deleter == Deleter.COMPACTION;
            case TIERED_HISTORY -> deleter == Deleter.TRASH_PURGE;
            case BACKUP_POINT, RESTORED_CLUSTER -> deleter == Deleter.COLLECTOR;
            case UNKNOWN -> true;
        };
    }

    boolean yieldsTo(Pressure pressure) {
        return switch (this) {
            case PENDING_UPLOAD, QUERY -> pressure != Pressure.NONE;
            case DELAYED_JOBS,
                    HELD_BACK_JOBS,
                    RETRIED_JOBS,
                    FAILED_JOBS,
                    REDRIVEN_JOBS,
                    DEAD_LETTERS,
                    TIERED_HISTORY,
                    ICEBERG_TABLE,
                    UNKNOWN -> pressure == Pressure.FULL;
            case BACKUP_POINT, RESTORED_CLUSTER -> false;
        };
    }

    /// How long a hold without a deadline of its own may stop a deleter at one offset.
    OptionalLong maxStallMs() {
        return switch (this) {
            case QUERY -> OptionalLong.of(HOUR_MS);
            case DELAYED_JOBS, HELD_BACK_JOBS, RETRIED_JOBS, PENDING_UPLOAD -> OptionalLong.of(24 * HOUR_MS);
            case REDRIVEN_JOBS -> OptionalLong.of(7 * 24 * HOUR_MS);
            case FAILED_JOBS, DEAD_LETTERS, TIERED_HISTORY, BACKUP_POINT, RESTORED_CLUSTER, ICEBERG_TABLE, UNKNOWN ->
                OptionalLong.empty();
        };
    }
}

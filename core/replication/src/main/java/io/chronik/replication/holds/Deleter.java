package io.chronik.replication.holds;

/// The background tasks that delete data. Explicit requests, such as DeleteRecords, are bound by no hold.
public enum Deleter {
    /// Deletes expired records that consumers can read only from the local log.
    LOCAL_RETENTION("retention"),
    /// Drops the local copies of a tiered partition's records.
    DISK_RELIEF("freeing the disk"),
    /// Raises the log start offset of a partition whose older records are in the object store.
    STORE_RETENTION("retention"),
    /// Raises a mirror's log start offset to its source's.
    MIRROR_RETENTION("the source's retention"),
    COMPACTION("compaction"),
    /// Purges a deleted topic early, for its disk space.
    TRASH_PURGE("the trash"),
    /// Deletes unused objects from the store.
    COLLECTOR("the store's cleanup");

    private final String text;

    Deleter(String text) {
        this.text = text;
    }

    /// The deleter's name in a message.
    public String text() {
        return text;
    }
}

package io.chronik.log.space;

import java.util.Locale;

/// What can give disk space back, in the order in which it does. A kind yields only when those before it have.
public enum SpaceUse {
    /// The former segments of a replica that is copied afresh, as far as the new copy has their offsets.
    OLD_COPIES("old copies of replicas"),
    /// Parquet copies, and the cached files of Iceberg tables.
    CACHES("caches"),
    UPLOADED("segments that are in the object store"),
    /// Compaction has yet to look at them, and may free less.
    UNCOMPACTED("uncompacted records"),
    /// Search indexes can be rebuilt, but searches fail until then.
    SEARCH_INDEXES("search indexes"),
    TRASH("deleted topics"),
    QUARANTINE("quarantined files"),
    /// Records beyond their retention that a queue, a table or an upload still needs.
    HELD("held records");

    private final String text;

    SpaceUse(String text) {
        this.text = text;
    }

    /// The use's name in a message.
    public String text() {
        return text;
    }

    /// The use's name in metrics and JSON.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Whether users lose something when it yields, if only for a time.
    public boolean isLoss() {
        return compareTo(SEARCH_INDEXES) >= 0;
    }
}

package io.chronik.sql.table.scan;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;

/// What the scans of one topic have done in one run of a query. Thread-safe.
public final class ScanCounters {
    public final AtomicLong offsetsPlanned = new AtomicLong();
    public final AtomicLong offsetsDone = new AtomicLong();
    public final AtomicLong logRecords = new AtomicLong();
    public final AtomicLong copiedRecords = new AtomicLong();
    public final ProblemCounter undecodable = new ProblemCounter();

    /// Counts the undecodable records that name a schema, if the query reads typed columns.
    public final ProblemCounter unreadable = new ProblemCounter();

    /// The columns that have a number which a double would round: an integer, or a fraction within JSON.
    public final Set<String> beyondDoubleColumns = new ConcurrentSkipListSet<>();

    private final Map<String, ProblemCounter> mismatches = new ConcurrentSkipListMap<>();

    public ProblemCounter mismatches(String column) {
        return mismatches.computeIfAbsent(column, _ -> new ProblemCounter());
    }

    /// Sorted by column name.
    public Map<String, ProblemCounter> mismatches() {
        return Collections.unmodifiableMap(mismatches);
    }
}

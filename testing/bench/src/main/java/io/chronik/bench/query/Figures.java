package io.chronik.bench.query;

/// The names of the figures of queries, as they stand in result files.
public final class Figures {
    public static final String MILLIONS = "millionRecords";
    public static final String LOG_SECONDS = "logSeconds";
    public static final String LOG_RATIO = "logTimeRatio";
    public static final String COPIES_RATIO = "copiesTimeRatio";
    public static final String BYTES_PERCENT = "timeRangeBytesPercent";
    public static final String MEMORY_RATIO = "tenfoldMemoryRatio";
    public static final String FIRST_RATIO = "firstAnswerRatio";
    public static final String NEW_CHILD_RATIO = "newChildTimeRatio";
    public static final String FIRST_SECONDS = "firstAnswerSeconds";
    public static final String INDEXING_RATIO = "indexingRateRatio";
    public static final String SIZE_RATIO = "indexSizeRatio";
    public static final String SEARCH_P95_MS = "searchP95Ms";
    public static final String FOUND_P99_MS = "foundP99Ms";
    public static final String RECALL = "recallAt10";
    public static final String PRODUCER_RATE = "producerRateRatio";
    public static final String PRODUCER_P99 = "producerP99Ratio";
    public static final String BACKLOG_P99 = "producerBesideBacklogP99Ratio";
    public static final String WRITE_RATIO = "writeRateRatio";
    public static final String TABLE_SIZE_RATIO = "tableSizeRatio";
    public static final String CHILD_MEMORY_RATIO = "tenfoldChildMemoryRatio";
    public static final String SHORT_DELAY_SECONDS = "shortIntervalDelaySeconds";
    public static final String DEFAULT_DELAY_SECONDS = "defaultIntervalDelaySeconds";
    public static final String DATA_FILES = "dataFiles";
    public static final String OBJECTS = "objects";
    public static final String OBJECTS_RATIO = "objectsRatio";
    public static final String METADATA_MB = "metadataMb";
    public static final String METADATA_RATIO = "metadataRatio";

    private Figures() {}
}

package io.chronik.bench.load;

/// Names of figures, as they stand in result files.
public final class Metric {
    public static final String RECORDS_PER_SECOND = "recordsPerSecond";
    public static final String TRANSACTIONS_PER_SECOND = "transactionsPerSecond";
    public static final String MIB_PER_SECOND = "mibPerSecond";
    public static final String CPU_PER_GIB = "brokerCpuSecondsPerGib";
    public static final String CPU_PER_MILLION = "brokerCpuSecondsPerMillionRecords";
    public static final String MACHINE_CPU_PER_GIB = "machineCpuSecondsPerGib";
    public static final String MACHINE_CPU_PER_MILLION = "machineCpuSecondsPerMillionRecords";
    public static final String CPU_SECONDS = "brokerCpuSeconds";
    public static final String SECONDS = "seconds";
    public static final String P50_MS = "p50Ms";
    public static final String P99_MS = "p99Ms";
    public static final String P999_MS = "p999Ms";
    public static final String UNAVAILABLE_MS = "unavailableMs";
    public static final String UNAVAILABLE_ON_RETURN_MS = "unavailableOnReturnMs";
    public static final String BACK_IN_SYNC_SECONDS = "backInSyncSeconds";
    public static final String RESIDENT_MB = "residentMb";
    public static final String THREADS = "threads";
    public static final String CPU_PERCENT = "cpuPercentOfACore";

    /// With what a case is about, by that without it.
    public static final String RATE_RATIO = "rateRatio";

    /// The same of [#CPU_PER_GIB].
    public static final String CPU_RATIO = "brokerCpuRatio";

    /// The p99 until the acknowledgement, in a case whose other percentiles are end to end.
    public static final String ACK_P99_MS = "ackP99Ms";

    /// The same just before a catch-up.
    public static final String QUIET_ACK_P99_MS = "quietAckP99Ms";

    /// The time of one small write and its fsync, on the broker's disk.
    public static final String SYNCED_WRITE_MS = "syncedWriteMs";

    public static final String ALL_AGAIN_SECONDS = "allAgainSeconds";
    public static final String DISK_PER_PAYLOAD_BYTE = "diskBytesPerPayloadByte";
    public static final String BACKLOG_GB = "backlogGb";
    public static final String SHARE_OF_BANDWIDTH = "shareOfBandwidth";
    public static final String CATCH_UP_MIB_PER_SECOND = "catchUpMibPerSecond";

    /// The part of the brokers' CPU time that their JIT compilers used.
    public static final String COMPILER_SHARE = "compilerShare";

    private Metric() {}
}

package io.chronik.log.config;

/// How the newest records of a data directory's logs are kept in memory.
///
/// @param memoryBytes the native memory for all logs together; 0 keeps nothing in memory
/// @param directWrites whether the files of busy logs are written late and with direct I/O
public record TailOptions(int memoryBytes, boolean directWrites) {
    public static final TailOptions NONE = new TailOptions(0, false);

    private static final int MAX_DEFAULT_BYTES = 256 << 20;

    /// A `memoryBytes` of -1 means a quarter of the maximum heap size, up to 256 MiB.
    public static TailOptions of(int memoryBytes, boolean directWrites) {
        long byHeap = Math.min(MAX_DEFAULT_BYTES, Runtime.getRuntime().maxMemory() / 4);
        return new TailOptions(memoryBytes < 0 ? (int) byHeap : memoryBytes, directWrites);
    }
}

package io.chronik.replication.holds;

/// How urgently a disk needs the space that holds take.
public enum Pressure {
    NONE,
    /// Less than a quarter is free, and holds take at least half as much, and 1 % of the disk.
    FILLING,
    /// Less than a tenth is free, and holds take at least a tenth.
    FULL;

    /// A disk that is full for other reasons exerts no pressure, because giving up the holds would not help.
    public static Pressure of(long totalBytes, long usableBytes, long heldBytes) {
        if (usableBytes < totalBytes / 10 && heldBytes >= totalBytes / 10) return FULL;
        boolean matters = heldBytes >= Math.max(usableBytes / 2, totalBytes / 100);
        return usableBytes < totalBytes / 4 && matters ? FILLING : NONE;
    }
}

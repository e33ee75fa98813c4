package io.chronik.replication.holds;

import io.chronik.log.space.SpaceLimits;

/// How urgently a disk needs the space that holds take.
public enum Pressure {
    NONE,
    /// Less than a quarter is free, and holds take at least half as much, and 1 % of the disk.
    FILLING,
    /// Less than a tenth is free, and holds take at least a tenth.
    FULL;

    /// A disk that is full for other reasons exerts no pressure, because giving up the holds would not help.
    public static Pressure of(long totalBytes, long usableBytes, long heldBytes) {
        SpaceLimits limits = new SpaceLimits(totalBytes, 0);
        if (usableBytes < limits.heldBytes() && heldBytes >= limits.heldBytes()) return FULL;
        boolean matters = heldBytes >= Math.max(usableBytes / 2, totalBytes / 100);
        return usableBytes < limits.fillingBytes() && matters ? FILLING : NONE;
    }
}

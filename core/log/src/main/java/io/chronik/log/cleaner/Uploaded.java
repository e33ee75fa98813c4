package io.chronik.log.cleaner;

/// How much of a tiered log is in the object store: everything below `endOffset`. `newestMs` is the newest timestamp
/// there, or -1 if it has no records.
public record Uploaded(long endOffset, long newestMs) {
    /// The log is about to become tiered. Its start offset is being committed, so retention must not move it.
    public static final Uploaded NOT_YET = new Uploaded(-1, -1);
}

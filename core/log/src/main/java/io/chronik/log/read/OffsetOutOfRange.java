package io.chronik.log.read;

/// A read below the start offset or above the end offset of a log. It has no stack trace, because clients cause it.
public final class OffsetOutOfRange extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public OffsetOutOfRange(long offset, long startOffset, long endOffset) {
        super("offset " + offset + " outside [" + startOffset + ", " + endOffset + "]", null, false, false);
    }
}

package io.chronik.links.offsets;

/// What a partition here has of its source's records. End offsets are exclusive.
///
/// @param startOffset -1 if it is unknown
/// @param stableOffset the last stable offset, or -1 if it is unknown
/// @param endOffset -1 if it is unknown
public record MirroredRange(Kind kind, long startOffset, long stableOffset, long endOffset) {
    public enum Kind {
        /// Groups wait for it: it is being copied, has transactions, or is still empty.
        AWAITED,
        /// It has records without transactions, and is paused or has failed. Groups wait for it unless its source
        /// has no transactions either.
        STOPPED,
        /// It is paused or has failed, and the link no longer selects it.
        EXCLUDED,
        PROMOTED,
        /// Promoted with whatever it had, so the source's groups may have written records that it will never get.
        FORCED
    }

    public boolean isPromoted() {
        return kind == Kind.PROMOTED || kind == Kind.FORCED;
    }

    /// Whether groups need not wait for the source's records below `offset`.
    boolean covers(long offset) {
        return isPromoted() || kind == Kind.EXCLUDED || offset == 0 || stableOffset >= offset;
    }
}

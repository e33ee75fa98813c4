package io.chronik.links.mirror;

import org.apache.kafka.common.Uuid;

/// Why a partition cannot be mirrored any further. It concerns the offsets in [fromOffset, toOffset). `message`
/// gives the cause and the remedy, without the partition's name.
public record MirrorFailure(Cause cause, long fromOffset, long toOffset, String message) {
    private static final String REMEDY =
            " Delete the mirror topic to copy it again, or keep what it has with" + " `chronik link promote --force`.";

    public enum Cause {
        TRUNCATED,
        DIVERGED,
        RECREATED,
        EXPIRED,
        OLD_FORMAT,
        CORRUPT
    }

    static MirrorFailure truncated(long sourceEndOffset, long endOffset) {
        return new MirrorFailure(
                Cause.TRUNCATED,
                sourceEndOffset,
                endOffset,
                "The source has truncated its log, and no longer has " + offsets(sourceEndOffset, endOffset)
                        + " that the mirror has copied." + REMEDY);
    }

    static MirrorFailure diverged(long offset, long endOffset) {
        return new MirrorFailure(
                Cause.DIVERGED,
                offset,
                endOffset,
                "The source has other records at offset " + offset + " than the mirror has copied: it has truncated"
                        + " its log or recreated the topic." + REMEDY);
    }

    /// The cause that a promotion gives to a mirror whose records differ.
    public static String differs(int partition, long offset, String reason) {
        return "Partition " + partition + " differs from the source at offset " + offset + ": " + reason + "." + REMEDY;
    }

    static MirrorFailure recreated(Uuid before, Uuid now, long endOffset) {
        return new MirrorFailure(
                Cause.RECREATED,
                0,
                endOffset,
                "The topic was deleted and recreated at the source: its id has changed from " + before + " to " + now
                        + "." + REMEDY);
    }

    static MirrorFailure expired(long endOffset, long sourceStartOffset) {
        return new MirrorFailure(
                Cause.EXPIRED,
                endOffset,
                sourceStartOffset,
                "Data expired or was deleted at the source before it was copied: "
                        + offsets(endOffset, sourceStartOffset) + "." + REMEDY);
    }

    static MirrorFailure markerExpired(long offset) {
        return new MirrorFailure(
                Cause.EXPIRED,
                offset,
                offset,
                "The source's compaction may have removed a transaction marker below offset " + offset
                        + " before it was copied. Raise delete.retention.ms at the source." + REMEDY);
    }

    public static MirrorFailure tombstoneExpired(long offset, String reason) {
        return new MirrorFailure(
                Cause.EXPIRED,
                offset,
                offset + 1,
                "The source has removed a tombstone before it was copied, or has replaced records, so the mirror"
                        + " differs at offset " + offset + ": " + reason + ". Raise delete.retention.ms at the source."
                        + REMEDY);
    }

    static MirrorFailure oldFormat(int magic, long offset) {
        return new MirrorFailure(
                Cause.OLD_FORMAT,
                offset,
                offset + 1,
                "The source has records in message format v" + magic + " at offset " + offset + ", and a link copies"
                        + " only format v2 (Kafka 0.11 and later). Delete those records at the source and then the"
                        + " mirror topic, or copy this topic with MirrorMaker.");
    }

    static MirrorFailure corrupt(String problem, long offset) {
        return new MirrorFailure(
                Cause.CORRUPT,
                offset,
                offset + 1,
                "The source keeps sending " + problem + ". Repair the partition there or move its leadership, and"
                        + " then run `chronik link resume`.");
    }

    private static String offsets(long from, long to) {
        return to - from == 1 ? "offset " + from : "offsets " + from + " to " + (to - 1);
    }
}

package io.chronik.log.batch;

/// Maps the producer ids of another cluster into a range that no cluster allocates (`docs/design/links.md`).
/// Both clusters count from 0, so a local producer would otherwise inherit the epoch, sequence numbers or
/// transaction of a stranger.
///
/// The source's producer 5 is stored as 8000000000000000005.
public final class MirroredProducerIds {
    private static final long FIRST = 8_000_000_000_000_000_000L;
    private static final long COUNT = 1_000_000_000_000_000L;

    /// Keeps the ids that the source had itself mirrored apart from the ids that it allocated.
    private static final long FOLD = 1_000_000_000L;

    private MirroredProducerIds() {}

    /// The id under which a source's producer is stored. A batch without a producer keeps its negative id.
    public static long of(long sourceId) {
        return sourceId < 0 ? sourceId : FIRST + (sourceId % COUNT + sourceId / COUNT * FOLD) % COUNT;
    }

    public static boolean contains(long producerId) {
        return producerId >= FIRST && producerId < FIRST + COUNT;
    }

    /// The id at the source. Exact for ids below 10^15, which are all that Kafka and Chronik allocate.
    public static long sourceIdOf(long producerId) {
        return producerId - FIRST;
    }
}

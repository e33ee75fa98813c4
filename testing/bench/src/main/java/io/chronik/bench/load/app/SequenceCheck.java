package io.chronik.bench.load.app;

import java.util.Arrays;
import java.util.BitSet;

/// Verifies that the records numbered 0, 1, 2, ... arrive once each, and in ascending order within each partition.
final class SequenceCheck {
    private final long[] lastSequence;
    private final BitSet received = new BitSet();

    SequenceCheck(int partitions) {
        lastSequence = new long[partitions];
        Arrays.fill(lastSequence, -1);
    }

    void onRecord(int partition, long sequence) {
        int index = Math.toIntExact(sequence);
        if (received.get(index)) throw new IllegalStateException("record " + sequence + " arrived twice");
        if (sequence < lastSequence[partition])
            throw new IllegalStateException("record " + sequence + " arrived after record " + lastSequence[partition]
                    + " in partition " + partition);
        received.set(index);
        lastSequence[partition] = sequence;
    }

    /// Throws unless exactly the first `sent` records have arrived.
    void verifyComplete(long sent) {
        int firstMissing = received.nextClearBit(0);
        if (firstMissing < sent) throw new IllegalStateException("record " + firstMissing + " did not arrive");
        if (received.length() > sent)
            throw new IllegalStateException("record " + (received.length() - 1) + " arrived, but was not sent");
    }
}

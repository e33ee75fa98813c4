package io.chronik.queues.redrive;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/// The [states][LetterState] of [#LETTERS] consecutive offsets of a dead-letter partition, for one share partition.
/// They are kept as runs: a byte with the length less one, then the state. Immutable.
final class LedgerPage {
    static final int LETTERS = 1_024;
    static final LedgerPage EMPTY = of(new int[LETTERS], -1);

    private static final int MAX_RUN = 256;

    private final byte[] runs;
    private final int leaderEpoch;
    private final int unfinishedCount;

    /// @throws IllegalArgumentException if `runs` do not add up to a page
    LedgerPage(byte[] runs, int leaderEpoch) {
        int total = 0;
        int unfinished = 0;
        for (int at = 0; at + 1 < runs.length; at += 2) {
            int length = Byte.toUnsignedInt(runs[at]) + 1;
            total += length;
            if (LetterState.isUnfinished(Byte.toUnsignedInt(runs[at + 1]))) unfinished += length;
        }
        if (total != LETTERS || runs.length % 2 != 0)
            throw new IllegalArgumentException("a page has " + total + " states in " + runs.length + " bytes");
        this.runs = runs.clone();
        this.leaderEpoch = leaderEpoch;
        this.unfinishedCount = unfinished;
    }

    static LedgerPage of(int[] states, int leaderEpoch) {
        ByteArrayOutputStream runs = new ByteArrayOutputStream();
        int from = 0;
        for (int end = 1; end <= LETTERS; end++) {
            if (end < LETTERS && states[end] == states[from] && end - from < MAX_RUN) continue;
            runs.write(end - from - 1);
            runs.write(states[from]);
            from = end;
        }
        return new LedgerPage(runs.toByteArray(), leaderEpoch);
    }

    /// The first position of the page that holds `letter`.
    static LetterId startOf(LetterId letter) {
        return letter.at(letter.offset() - indexOf(letter));
    }

    static int indexOf(LetterId letter) {
        return Math.floorMod(letter.offset(), LETTERS);
    }

    int[] states() {
        int[] states = new int[LETTERS];
        int from = 0;
        for (int at = 0; at < runs.length; at += 2) {
            int end = from + Byte.toUnsignedInt(runs[at]) + 1;
            Arrays.fill(states, from, end, Byte.toUnsignedInt(runs[at + 1]));
            from = end;
        }
        return states;
    }

    byte[] runs() {
        return runs.clone();
    }

    int sizeBytes() {
        return runs.length;
    }

    /// The newest epoch of the source partition whose leader has taken or changed letters of this page.
    int leaderEpoch() {
        return leaderEpoch;
    }

    /// For a page that has an unfinished letter.
    int firstUnfinishedIndex() {
        int[] states = states();
        int index = 0;
        while (!LetterState.isUnfinished(states[index])) index++;
        return index;
    }

    int unfinishedCount() {
        return unfinishedCount;
    }
}

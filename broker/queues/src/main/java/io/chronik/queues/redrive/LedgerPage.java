package io.chronik.queues.redrive;

import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.partition.stored.LetterState;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/// The [states][LetterState] of [#LETTERS] consecutive offsets of a dead-letter partition, for one share partition.
/// They are kept as runs: a byte with the length less one, then the state. Immutable.
final class LedgerPage {
    static final int LETTERS = 1_024;
    static final int NO_EPOCH = -1;
    static final LedgerPage EMPTY = of(new int[LETTERS], NO_EPOCH, NO_EPOCH);

    private static final int MAX_RUN = 256;

    private final byte[] runs;
    private final int leaderEpoch;
    private final int letterEpoch;
    private final int unfinishedCount;

    /// @throws IllegalArgumentException if `runs` do not add up to a page
    LedgerPage(byte[] runs, int leaderEpoch, int letterEpoch) {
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
        this.letterEpoch = letterEpoch;
        this.unfinishedCount = unfinished;
    }

    static LedgerPage of(int[] states, int leaderEpoch, int letterEpoch) {
        ByteArrayOutputStream runs = new ByteArrayOutputStream();
        int from = 0;
        for (int end = 1; end <= LETTERS; end++) {
            if (end < LETTERS && states[end] == states[from] && end - from < MAX_RUN) continue;
            runs.write(end - from - 1);
            runs.write(states[from]);
            from = end;
        }
        return new LedgerPage(runs.toByteArray(), leaderEpoch, letterEpoch);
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

    /// A leader epoch of the dead-letter partition in which the page's offsets had these letters, or [#NO_EPOCH].
    int letterEpoch() {
        return letterEpoch;
    }

    /// The index after the last letter that was returned.
    int usedCount() {
        int[] states = states();
        int count = LETTERS;
        while (count > 0 && states[count - 1] == LetterState.NOT_RETURNED) count--;
        return count;
    }

    /// The page with only its first `count` states.
    LedgerPage before(int count, int newLetterEpoch) {
        int[] states = states();
        Arrays.fill(states, count, LETTERS, LetterState.NOT_RETURNED);
        return of(states, leaderEpoch, newLetterEpoch);
    }

    /// The page with only its finished letters.
    LedgerPage finished() {
        return of(
                Arrays.stream(states())
                        .map(state -> LetterState.isUnfinished(state) ? LetterState.NOT_RETURNED : state)
                        .toArray(),
                leaderEpoch,
                letterEpoch);
    }

    /// Call it for a page that has an unfinished letter.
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

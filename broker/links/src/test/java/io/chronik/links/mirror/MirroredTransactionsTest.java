package io.chronik.links.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.TestSettings;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.config.LogSettings;
import java.io.IOException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class MirroredTransactionsTest {
    private final ScriptedSource source = new ScriptedSource();
    private final OneMirror one = new OneMirror(source, LogSettings.defaults());

    private void writeInterleavedTransactions() {
        source.writeInTransaction(1, "a");
        source.writeInTransaction(2, "b");
        source.writeInTransaction(1, "c");
        source.abort(1);
        source.writeInTransaction(1, "d");
        source.commit(2);
        source.commit(1);
    }

    @Test
    void abortedRecordsStayHiddenAlsoWithoutIndexes() throws IOException {
        // Given
        writeInterleavedTransactions();
        one.run();
        var before = one.committed();

        // When
        one.restartWithoutIndexes();

        // Then
        assertThat(before).containsExactly("1=b", "4=d");
        assertThat(one.committed()).isEqualTo(before);
        assertThat(one.committedFrom(2)).containsExactly("4=d");
        assertThat(one.uncommitted()).containsExactly("0=a", "1=b", "2=c", "4=d");
    }

    @Test
    void abortedRecordsStayHiddenAfterTheMirrorHasCompacted() throws IOException {
        // Given
        OneMirror compacted = new OneMirror(source, TestSettings.compacted(100));
        source.maxBytes = 1;
        source.write("a-committed");
        writeInterleavedTransactions();
        source.write("z");
        compacted.run();

        // When
        compacted.compact();
        compacted.restartWithoutIndexes();
        source.write("y");
        compacted.run();

        // Then
        assertThat(compacted.uncommitted()).containsExactly("0=a-committed", "2=b", "5=d", "8=z", "9=y");
        assertThat(compacted.committed()).isEqualTo(compacted.uncommitted());
    }

    @Test
    void aLinkMayStartInsideAnAbortedTransaction() throws IOException {
        writeInterleavedTransactions();
        source.startOffset = 2;

        one.run();

        assertThat(one.committed()).containsExactly("4=d");
    }

    @Test
    void aNewLeaderEndsTheTransactionThatItsPredecessorCopied() throws IOException {
        // Given
        source.writeInTransaction(1, "a");
        source.write("b");
        one.run();
        var open = one.mirror.progress().openTransactions();
        one.restartWithoutIndexes();

        // When
        source.abort(1);
        one.run();

        // Then
        assertThat(open).containsExactly(new OpenTransaction(1, 0));
        assertThat(one.committed()).containsExactly("1=b");
    }

    @Test
    void aMirrorOfAPromotedMirrorKeepsProducersApart() throws IOException {
        // Given a Chronik source, whose abort marker has a header
        long formerlyMirrored = MirroredProducerIds.of(1);
        source.writeInTransaction(formerlyMirrored, "a");
        source.writeInTransaction(1, "b");
        source.commit(1);
        EndMarker abort = new EndMarker(formerlyMirrored, ScriptedSource.PRODUCER_EPOCH, 0, true);
        source.add(MemoryRecords.readableRecords(abort.batch(new EndMarker.Began(0, 4), 2_000)));

        // When
        one.run();

        // Then
        assertThat(one.committed()).containsExactly("1=b");
    }

    @Test
    void anAbortMarkerThatTheSourceCompactedAwayStillHidesItsRecords() throws IOException {
        // Given
        source.writeInTransaction(1, "a");
        one.run();
        source.abort(1);
        source.writeInTransaction(1, "b");
        source.commit(1);
        source.remove(0, 2);

        // When
        one.run();

        // Then
        assertThat(one.committed()).containsExactly("2=b");
    }

    @Test
    void twoTransactionsThatWereCompactedAwayEndAlthoughTheGapHoldsOneMarker() throws IOException {
        // Given
        source.writeInTransaction(1, "a");
        source.writeInTransaction(2, "b");
        one.run();
        source.abort(2);
        source.write("c");
        source.abort(1);
        source.remove(0, 3);
        source.maxBytes = 1;

        // When
        one.run();

        // Then
        assertThat(one.committed()).containsExactly("3=c");
        assertThat(one.mirror.progress().openTransactions()).isEmpty();
    }

    @Test
    void aTransactionWhoseRecordsAreAllDeletedNeedsNoMarkerAtPromotion() throws IOException {
        // Given
        source.writeInTransaction(1, "a");
        source.write("b");
        one.run();
        source.startOffset = 1;
        one.run();

        // When
        one.promote();

        // Then
        assertThat(one.log().endOffset()).isEqualTo(2);
        assertThat(one.committed()).containsExactly("1=b");
    }

    /// Two transactions are copied. The source aborts the second one, and compacts away both and the marker. The gap
    /// has room for one marker, which the first one gets.
    private void loseTheMarkerOfTheSecondTransaction() {
        source.writeInTransaction(1, "a");
        source.writeInTransaction(2, "aborted");
        one.run();
        source.abort(2);
        source.remove(0, 3);
    }

    @Test
    void theMirrorStopsIfItCannotTellWhoseMarkerWasCompactedAwayAlsoWhenItIsResumed() throws IOException {
        // Given
        loseTheMarkerOfTheSecondTransaction();
        source.writeInTransaction(1, "a");
        source.writeInTransaction(2, "c");
        source.commit(1);
        source.commit(2);

        // When
        MirrorFailure failure = one.runUntilStopped();
        one.restartWithoutIndexes();
        MirrorStep resumed = one.run();
        one.promote();

        // Then
        assertThat(one.committed()).isEmpty();
        assertThat(failure.message()).contains("transaction marker");
        assertThat(resumed).isEqualTo(new MirrorStep.Stopped(failure));
    }

    @Test
    void aNewLeaderWritesTheMarkerThatItsPredecessorHadNoRoomFor() throws IOException {
        // Given
        loseTheMarkerOfTheSecondTransaction();
        source.write("c");
        one.run();
        one.restartWithoutIndexes();

        // When
        source.commit(1);
        source.writeInTransaction(2, "d");
        source.commit(2);
        one.run();

        // Then
        assertThat(one.committed()).containsExactly("3=c", "5=d");
    }

    @Test
    void theCommitOfALaterTransactionThatWasCompactedAwayRevealsNothing() throws IOException {
        // Given three transactions, and a gap of two offsets
        for (int producer = 1; producer <= 3; producer++) source.writeInTransaction(producer, "aborted");
        one.run();
        source.abort(3);
        source.writeInTransaction(3, "b");
        source.commit(3);
        source.abort(1);
        source.abort(2);
        source.write("b");
        source.remove(0, 5);
        source.maxBytes = 1;

        // When
        one.run();

        // Then
        assertThat(one.committed()).containsExactly("8=b");
    }

    @Test
    void aNewLeaderContinuesATransactionThatTheSourceStillHasBehindAnotherOnesLostMarker() throws IOException {
        // Given
        source.writeInTransaction(1, "a");
        source.writeInTransaction(2, "aborted");
        one.run();
        source.abort(2);
        source.write("c");
        source.remove(1, 3);
        one.run();
        one.restartWithoutIndexes();

        // When
        source.writeInTransaction(1, "d");
        source.commit(1);
        one.run();

        // Then
        assertThat(one.committed()).containsExactly("0=a", "3=c", "4=d");
    }

    @Test
    void anEmptiedMarkerEndsItsTransaction() throws IOException {
        // Given
        source.writeInTransaction(1, "a");
        one.run();
        source.abort(1);
        source.write("b");
        source.remove(0, 1);
        source.empty(1);

        // When
        one.run();

        // Then
        assertThat(one.committed()).containsExactly("2=b");
    }

    @Test
    void aGapInsideATransactionThatTheSourceStillHasAbortsNothing() throws IOException {
        // Given
        source.writeInTransaction(1, "a");
        one.run();
        source.write("b");
        source.commit(1);
        source.remove(1, 2);

        // When
        one.run();

        // Then
        assertThat(one.committed()).containsExactly("0=a");
    }

    @Test
    void theSourcesProducersTakeNoMemoryOutsideTheirTransactions() {
        for (int producer = 0; producer < 100; producer += 2) {
            source.writeAs(producer, "a");
            source.writeInTransaction(producer + 1, "b");
            source.commit(producer + 1);
        }

        one.run();

        assertThat(one.log().endOffset()).isEqualTo(150);
        assertThat(one.log().producers()).hasSize(1);
    }
}

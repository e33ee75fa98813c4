package io.chronik.links.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.config.LogSettings;
import io.chronik.replication.Assignment;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaRetention.DeleteRecordsResult;
import io.chronik.replication.append.AppendOutcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/// What clients can do with a mirror before and after its promotion.
class ReadOnlyMirrorTest {
    private final ScriptedSource source = new ScriptedSource();
    private final OneMirror one = new OneMirror(source, LogSettings.defaults());

    private AppendOutcome commit(long producerId) {
        List<AppendOutcome> outcomes = new ArrayList<>();
        one.partition.writer().appendMarker(new EndMarker(producerId, (short) 0, 0, false), 1, 1_000, outcomes::add);
        one.settle();
        return outcomes.getFirst();
    }

    @Test
    void producersAreRejectedWithTheLinksName() {
        AppendOutcome outcome = one.produce(Batches.of(1, "a"));

        assertThat(outcome).isInstanceOfSatisfying(AppendOutcome.Rejected.class, rejected -> {
            assertThat(rejected.error()).isEqualTo(Errors.POLICY_VIOLATION);
            assertThat(rejected.message()).contains("orders", "chronik link promote old-kafka");
        });
        assertThat(one.log().endOffset()).isZero();
    }

    @Test
    void deleteRecordsIsRejected() {
        source.write("a");
        one.run();

        assertThat(one.partition.retention().deleteRecordsBefore(1)).isEqualTo(new DeleteRecordsResult.ReadOnly());
    }

    @Test
    void aLocalTransactionCanEndButNoMarkerIsWritten() {
        source.writeInTransaction(1, "a");
        one.run();

        assertThat(commit(1)).isInstanceOf(AppendOutcome.Committed.class);
        assertThat(commit(MirroredProducerIds.of(1))).isInstanceOf(AppendOutcome.Rejected.class);
        assertThat(one.log().endOffset()).isEqualTo(1);
    }

    @Test
    void aTransactionThatWasVerifiedBeforeThePromotionIsVerifiedAgain() {
        PartitionView asked = one.partition.view();

        one.promote();

        assertThat(one.partition.admitTransaction(1, (short) 0, false, asked)).isFalse();
    }

    @Test
    void localProducersWithTheSourcesIdsWorkAfterPromotion() throws IOException {
        // Given higher producer and coordinator epochs at the source
        source.writeAs(1, "a");
        source.writeInTransaction(2, "b");
        source.commit(2);
        one.run();
        one.promote();
        one.restartWithoutIndexes();

        // When
        one.produce(Batches.idempotent(1, 0, 0, "c"));
        one.partition.admitTransaction(2, (short) 0, false, one.partition.view());
        one.produce(Batches.transactional(2, 0, 0, Batches.record(1, "k", "d")));
        commit(2);

        // Then
        assertThat(one.committed()).containsExactly("0=a", "1=b", "3=c", "4=d");
    }

    @Test
    void promotionAbortsOpenTransactions() throws IOException {
        source.writeInTransaction(1, "a");
        source.writeInTransaction(2, "b");
        source.write("c");
        one.run();

        one.promote();

        assertThat(one.committed()).containsExactly("2=c");
        assertThat(one.partition.view().lastStableOffset()).isEqualTo(5);
    }

    @Test
    void aLeaderThatMissedThePromotionAbortsThemToo() throws IOException {
        source.writeInTransaction(1, "a");
        source.write("b");
        one.run();

        one.promoteWhileDown();
        one.restartWithoutIndexes();

        assertThat(one.committed()).containsExactly("1=b");
    }

    @Test
    void nothingIsMirroredAfterPromotionEvenIfOlderMetadataArrives() throws IOException {
        // Given a fetch in flight
        source.write("a");
        Assignment mirrored = one.assignment();
        MirrorStep fetch = one.mirror.next();
        one.promote();
        one.partition.assign(mirrored);

        // When
        MirrorStep step = one.perform(fetch);

        // Then
        assertThat(step).isEqualTo(new MirrorStep.Ended());
        one.produce(Batches.of(1, "local"));
        assertThat(one.uncommitted()).containsExactly("0=local");
    }
}

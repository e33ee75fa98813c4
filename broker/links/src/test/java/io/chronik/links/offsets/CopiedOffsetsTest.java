package io.chronik.links.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.links.offsets.MirroredRange.Kind;
import io.chronik.links.offsets.OffsetCopy.Usage;
import io.chronik.links.offsets.OffsetPlan.Extra;
import io.chronik.metadata.link.CopiedOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A job reads `orders`, which is copied in full, and writes `invoices`.
class CopiedOffsetsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition INVOICES = new TopicPartition("invoices", 0);
    private static final CopiedOffset.Key JOB = new CopiedOffset.Key("job", "orders", 0);

    private final Map<CopiedOffset.Key, OffsetAndMetadata> local = new HashMap<>();
    private final Map<TopicPartition, MirroredRange> mirrors =
            new HashMap<>(Map.of(ORDERS, new MirroredRange(Kind.AWAITED, 3, 1_000, 1_000)));
    private OffsetCuts cuts = new OffsetCuts();
    private Map<CopiedOffset.Key, CopiedOffset> copied = Map.of();
    private Set<String> described = Set.of("job");
    private Map<TopicPartition, Boolean> haveTransactions = Map.of(INVOICES, false);
    private long nowMs;

    @Test
    void anOffsetWaitsForTheRecordsAndMarkersThatItsGroupHadWritten() {
        copyInvoices(20, 20);
        assertThat(round(10L, 20)).isEqualTo(10);

        assertThat(round(50L, 100)).isEqualTo(10);
        copyInvoices(98, 100);
        assertThat(round(60L, 120)).as("with an open transaction").isEqualTo(10);
        assertThat(cuts.awaited(mirrors, nowMs)).containsExactly("invoices");

        copyInvoices(100, 110);
        assertThat(round(60L, 120)).isEqualTo(50);
    }

    @Test
    void aLinkThatNeverCatchesUpStillAdvancesAndNeverTooFar() {
        for (long written = 10; written <= 900; written++) {
            copyInvoices(written / 2, written / 2);
            Long here = round(written, written);
            assertThat(here == null ? 0 : here).isLessThanOrEqualTo(written / 2);
        }
        assertThat(round(900L, 900)).isGreaterThan(300);
    }

    @Test
    void aResetAppliesAtOnceAndIsNotUndoneByAnEarlierCut() {
        copyInvoices(20, 20);
        round(90L, 20);
        round(100L, 40);

        assertThat(round(5L, 40)).isEqualTo(5);
        copyInvoices(40, 40);
        assertThat(round(30L, 90)).isEqualTo(5);
    }

    @Test
    void aGroupWhoseFirstOffsetIsHeldBackStartsAtTheBeginning() {
        copyInvoices(0, 0);

        assertThat(round(50L, 100)).isNull();
        assertThat(round(50L, 100, Extra.START_HELD_GROUPS)).isEqualTo(3);
    }

    @Test
    void aStoppedMirrorWithoutTransactionsAndATopicThatCannotBeCreatedHoldNothingBack() {
        assertThat(round(50L, 100)).isNull();
        nowMs += 10_000;
        assertThat(round(50L, 100)).isEqualTo(50);

        mirrors.put(INVOICES, new MirroredRange(Kind.STOPPED, 0, 0, 0));
        assertThat(round(60L, 120)).isEqualTo(60);
    }

    @Test
    void aStoppedMirrorHoldsOffsetsBackOnceItsSourceHasTransactionsOrDoesNotTell() {
        mirrors.put(INVOICES, new MirroredRange(Kind.STOPPED, 0, 20, 20));
        assertThat(round(10L, 30)).isEqualTo(10);

        haveTransactions = Map.of();
        assertThat(round(20L, 40)).as("without an answer").isEqualTo(10);
        haveTransactions = Map.of(INVOICES, true);
        assertThat(round(30L, 50)).isEqualTo(10);
        haveTransactions = Map.of(INVOICES, false);
        assertThat(round(40L, 60)).as("after the producer has expired").isEqualTo(10);

        mirrors.put(INVOICES, new MirroredRange(Kind.EXCLUDED, 0, 20, 20));
        assertThat(round(40L, 60)).isEqualTo(40);
    }

    @Test
    void aMirrorIsKnownToLackWhatCommittedOffsetsRelyOn() {
        copyInvoices(20, 20);
        round(10L, 20);
        round(50L, 100);
        assertThat(cuts.overtaken(mirrors)).as("while the offset waits").isEmpty();

        copyInvoices(5, 5);
        assertThat(cuts.overtaken(mirrors)).as("while it is copied again").containsExactly("invoices");

        copyInvoices(20, 20);
        cuts.onNewestCommitted();
        assertThat(cuts.overtaken(mirrors)).as("after the input's promotion").containsExactly("invoices");

        copyInvoices(100, 100);
        assertThat(cuts.overtaken(mirrors)).isEmpty();

        mirrors.put(INVOICES, new MirroredRange(Kind.STOPPED, 0, 100, 100));
        round(60L, 120);
        assertThat(cuts.overtaken(mirrors)).as("while it is paused").containsExactly("invoices");
    }

    @Test
    void withoutItsSourceAnOffsetFollowsAMirrorThatHasLostRecords() {
        copyInvoices(20, 20);
        round(50L, 20);

        mirrors.put(ORDERS, new MirroredRange(Kind.AWAITED, 3, 7, 7));

        assertThat(plan(SourceOffsets.UNKNOWN).commits).containsEntry(JOB, new OffsetAndMetadata(7));
    }

    @Test
    void aHeldOffsetFollowsTheLogStartButNotBeyondTheSources() {
        copyInvoices(20, 20);
        round(10L, 20);

        mirrors.put(ORDERS, new MirroredRange(Kind.AWAITED, 40, 1_000, 1_000));
        assertThat(plan(SourceOffsets.UNKNOWN).commits).containsEntry(JOB, new OffsetAndMetadata(40));
        assertThat(round(50L, 100)).isEqualTo(40);

        mirrors.put(ORDERS, new MirroredRange(Kind.AWAITED, 70, 1_000, 1_000));
        assertThat(round(50L, 100)).isEqualTo(50);
    }

    @Test
    void aNewControllerKeepsTheOffsetUntilItHasReachedACut() {
        copyInvoices(20, 20);
        round(10L, 20);
        cuts = new OffsetCuts();

        assertThat(round(50L, 100, Extra.START_HELD_GROUPS)).isEqualTo(10);
    }

    @Test
    void aNewControllerDoubtsEachMirrorUntilACutShowsThatItIsComplete() {
        copyInvoices(2, 2);
        cuts.onInherited();
        assertThat(cuts.overtaken(mirrors)).containsExactly("invoices", "orders");

        round(50L, 50);
        assertThat(cuts.overtaken(mirrors)).containsExactly("invoices");

        copyInvoices(50, 50);
        round(50L, 50);
        round(60L, 70);
        assertThat(cuts.overtaken(mirrors)).isEmpty();
    }

    @Test
    void aDeletionTravelsUnlessTheGroupIsOnlyHiddenOrHasCommittedHere() {
        copyInvoices(20, 20);
        round(10L, 20);

        described = Set.of();
        assertThat(round(null, 20)).isEqualTo(10);
        described = Set.of("job");
        assertThat(round(null, 20)).isNull();

        round(10L, 20);
        local.put(JOB, new OffsetAndMetadata(10, Optional.of(0), ""));
        assertThat(round(null, 20)).isEqualTo(10);
    }

    @Test
    void afterAForcedPromotionTheSourcesProgressIsNotCopied() {
        copyInvoices(20, 20);
        round(10L, 20);
        mirrors.replaceAll((_, range) -> new MirroredRange(Kind.FORCED, -1, range.endOffset(), range.endOffset()));

        assertThat(round(50L, 100)).isEqualTo(10);
        assertThat(round(null, 100)).isEqualTo(10);
    }

    @Test
    void aRenewalCommitsOnlyWhatTheLinkHasCopiedAndNeedsNoSource() {
        copyInvoices(20, 20);
        round(10L, 20);

        assertThat(plan(SourceOffsets.UNKNOWN).commits).isEmpty();
        assertThat(plan(SourceOffsets.UNKNOWN, Extra.RENEW).commits).isEqualTo(local);
        local.put(JOB, new OffsetAndMetadata(7));
        assertThat(plan(SourceOffsets.UNKNOWN, Extra.RENEW).commits).isEmpty();
    }

    private void copyInvoices(long stableOffset, long endOffset) {
        mirrors.put(INVOICES, new MirroredRange(Kind.AWAITED, 0, stableOffset, endOffset));
    }

    /// Returns the job's offset here.
    private @Nullable Long round(@Nullable Long committed, long invoicesEnd, Extra... extras) {
        nowMs += 1_000;
        var source = new SourceOffsets(
                committed == null ? Map.of() : Map.of(JOB, new OffsetAndMetadata(committed)),
                Set.of(),
                described,
                Set.of("orders"));
        if (cuts.onOffsets(source, nowMs)) cuts.add(source, Map.of(ORDERS, 1_000L, INVOICES, invoicesEnd), nowMs);
        if (!cuts.toDescribe(mirrors).isEmpty()) cuts.onDescribed(haveTransactions);
        OffsetPlan plan = plan(source, extras);
        copied = plan.copied;
        local.putAll(plan.commits);
        local.keySet().removeAll(plan.deletions);
        OffsetAndMetadata here = local.get(JOB);
        return here == null ? null : here.offset();
    }

    private OffsetPlan plan(SourceOffsets source, Extra... extras) {
        return new OffsetPlan(new OffsetPlan.Situation(
                source,
                cuts.advance(mirrors, nowMs),
                mirrors,
                local,
                Map.of("job", Usage.NEVER),
                copied,
                Set.of(extras)));
    }
}

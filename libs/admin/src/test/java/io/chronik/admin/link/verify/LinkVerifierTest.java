package io.chronik.admin.link.verify;

import static io.chronik.admin.link.verify.MemoryCluster.TOPIC;
import static io.chronik.admin.link.verify.RecordDigest.Visibility.ABORTED;
import static io.chronik.admin.link.verify.RecordDigest.Visibility.VISIBLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.link.LinkState;
import io.chronik.admin.link.LinkStatus;
import io.chronik.admin.link.LinkSummary;
import io.chronik.admin.link.Promotion;
import io.chronik.admin.link.Synced;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class LinkVerifierTest {
    private final MemoryCluster source = new MemoryCluster().append(1, 2, 3, 1, 2);
    private final MemoryCluster mirror = new MemoryCluster().append(1, 2, 3, 1, 2);
    private BooleanSupplier awaitSync = () -> false;
    private List<String> problems = List.of();

    @Test
    void lagAndTheSourcesRetentionAreNoDifference() {
        source.append(4, 5).start = 1;

        Verification result = verify();

        assertThat(result.ok()).isTrue();
        assertThat(result.topics()).containsExactly(new Verification.Topic(TOPIC, true, 1, 4, 2, 0, 0));
    }

    @Test
    void eachPartOfARecordIsCompared() {
        Map.of(
                        new RecordDigest(2, 1_000, 9, 7, 0, VISIBLE), "the keys differ",
                        new RecordDigest(2, 1_000, 3, 9, 0, VISIBLE), "the values differ",
                        new RecordDigest(2, 1_000, 3, 7, 9, VISIBLE), "the headers differ",
                        new RecordDigest(2, 1_001, 3, 7, 0, VISIBLE), "the timestamp is 1001 at the source",
                        new RecordDigest(2, 1_000, 3, 7, 0, ABORTED), "the record is aborted at the source")
                .forEach((record, reason) -> {
                    source.put(record);
                    assertDifference("offset 2: " + reason);
                });
    }

    @Test
    void aMissingRecordIsADifferenceEvenIfItsKeyRecurs() {
        mirror.log.remove(0L);
        assertDifference("offset 0: the source has a record that is missing here");
    }

    @Test
    void recordsThatOnlyTheMirrorHasDeletedAreADifference() {
        mirror.start = 2;
        assertDifference("offset 0: the record has been deleted here");
    }

    @Test
    void compactionExplainsOnlyRecordsWithASuccessor() {
        source.settings.put("cleanup.policy", "compact");
        mirror.settings.put("cleanup.policy", "compact");
        source.log.remove(0L);
        mirror.log.remove(1L);
        assertThat(verify().topics()).containsExactly(new Verification.Topic(TOPIC, true, 1, 3, 0, 0, 2));

        source.log.remove(2L);
        assertDifference("offset 2: the record is only here, and no later record has its key");

        source.append(3).put(new RecordDigest(5, 1_000, 3, 7, 0, RecordDigest.Visibility.UNDECIDED));
        assertDifference("offset 2: the record is only here");

        source.append(8, 8, 3);
        assertThat(verify().ok()).as("a successor that is not copied yet").isTrue();
    }

    @Test
    void aMirrorMustNotCompactWhatItsSourceKeeps() {
        source.settings.put("cleanup.policy", "delete");
        mirror.settings.put("cleanup.policy", "compact");
        source.log.remove(0L);
        assertThat(verify().topics().getFirst().compactedRecords())
                .as("from when the source compacted")
                .isEqualTo(1);

        mirror.log.remove(1L);
        assertThat(verify().differences())
                .anyMatch(each -> each.text().contains("offset 1: the source has a record that is missing here"));
    }

    @Test
    void aTombstoneThatOnlyTheMirrorHasMustNotDeleteAValueOfTheSource() {
        source.settings.put("cleanup.policy", "compact");
        mirror.settings.put("cleanup.policy", "compact");
        source.append(3, 8).log.remove(5L);
        mirror.append(3, 8).put(new RecordDigest(5, 1_000, 3, RecordDigest.NULL, 0, RecordDigest.Visibility.VISIBLE));
        assertDifference("offset 5: the record is only here");

        source.log.remove(2L);
        assertThat(verify().ok()).as("a tombstone that has expired").isTrue();
    }

    @Test
    void aDeletedKeyIsFoundAmongMoreKeysThanFitInMemory() {
        for (long deletedKey = 0; deletedKey <= 7; deletedKey++) {
            // Given a source that has compacted the first value of each key, and erased one key or none
            MemoryCluster there = new MemoryCluster().append(1, 2, 3, 4, 5, 6, 7, 1, 2, 3, 4, 5, 6, 7);
            MemoryCluster here = new MemoryCluster().append(1, 2, 3, 4, 5, 6, 7);
            long erasedOffset = 6 + deletedKey;
            there.log.keySet().removeIf(offset -> offset < 7 || offset == erasedOffset);

            // When
            var result = new RecordComparison(
                            there, here, new TopicPartition(TOPIC, 0), new RecordComparison.Removals(true, false), 2)
                    .compare(0, 7);

            // Then
            assertThat(result.compacted()).isEqualTo(7);
            assertThat(result.mismatch().map(RecordComparison.Mismatch::offset).orElse(-1L))
                    .isEqualTo(deletedKey - 1);
        }
    }

    @Test
    void aMirrorThatIsAheadOrKeepsATransactionOpenDiffers() {
        mirror.unstable = 2;
        assertDifference("the last stable offset is 5 at the source and 3 here");

        source.start = 4;
        source.unstable = 1;
        assertThat(verify().ok()).as("the source has deleted its first record").isTrue();

        mirror.append(9);
        assertDifference("offset 5: the source ends here, but the mirror goes on to 6");
    }

    @Test
    void aRecordThatArrivesBetweenTwoLookupsIsNoDifference() {
        source.meanwhile = () -> {
            source.append(4);
            source.meanwhile = () -> {};
        };

        assertThat(verify(LinkState.PAUSED, Optional.empty()).differences()).isEmpty();
    }

    @Test
    void whatTheLinkSkipsOrCannotReadIsNoted() {
        problems = List.of("Topic payments: A topic of this name exists in this cluster.");
        source.settings.clear();

        assertThat(verify().notes())
                .anyMatch(note -> note.contains("Topic payments"))
                .anyMatch(note -> note.contains("DescribeConfigs") && note.contains(TOPIC));
    }

    @Test
    void aPromotedTopicIsComparedUpToItsPromotion() {
        var cutover = new Promotion.Partition(0, 5, Optional.of(5L), Optional.of(0L), Optional.empty(), 0);
        var promotion =
                Optional.of(new Promotion.Topic(TOPIC, 0, false, List.of(cutover), Optional.of(true), List.of()));
        mirror.append(9, 9).start = 1;
        assertThat(verify(LinkState.PROMOTED, promotion).ok()).isTrue();

        source.append(8);
        assertThat(verify(LinkState.PROMOTED, promotion)
                        .differences()
                        .getFirst()
                        .text())
                .contains("offset 5: the source has 1 more offsets");
    }

    @Test
    void aFailedTopicDiffersEvenIfItsRecordsMatch() {
        assertThat(verify(LinkState.FAILED, Optional.empty()).ok()).isFalse();
    }

    @Test
    void onlyCopiedSettingsAreCompared() {
        source.settings.putAll(Map.of("retention.ms", "1", "min.insync.replicas", "2"));
        mirror.settings.putAll(Map.of("retention.ms", "2", "min.insync.replicas", "1"));
        assertDifference("retention.ms is 1 at the source and 2 here");
    }

    @Test
    void aGroupMustReachItsOffsetUnlessItHasMoved() {
        source.commit("billing", 4, false);
        assertDifference("group billing has offset 4 at the source and none here");

        mirror.commit("billing", 3, true);
        assertThat(verify().notes()).singleElement().asString().contains("billing");
    }

    @Test
    void aGroupThatKeepsCommittingOnlyHasToReachItsFirstOffset() {
        source.commit("billing", 2, true);
        awaitSync = () -> {
            mirror.commit("billing", 2, false);
            source.commit("billing", 4, true);
            awaitSync = () -> false;
            return true;
        };

        assertThat(verify().differences()).isEmpty();
    }

    @Test
    void aNodeReadsOnlyTheTopicsOfTheLink() {
        assertThatThrownBy(() ->
                        RelayedReader.respond(source, Set.of("other"), new SourceRead.ReadRecords("l", TOPIC, 0, 0, 5)))
                .hasMessageContaining("does not belong to the link");
        assertThat(RelayedReader.respond(source, Set.of("other"), new SourceRead.ReadTopics("l", List.of(TOPIC))))
                .isEqualTo(new SourceRead.TopicsResult(Map.of()));
    }

    private void assertDifference(String text) {
        Verification result = verify();
        assertThat(result.differences())
                .singleElement()
                .satisfies(only -> assertThat(only.text()).contains(text));
        assertThat(result.ok()).isFalse();
        assertThat(result.topics()).noneMatch(Verification.Topic::ok);
    }

    private Verification verify() {
        return verify(LinkState.MIRRORING, Optional.empty());
    }

    private Verification verify(LinkState state, Optional<Promotion.Topic> promotion) {
        var link = new LinkSummary(
                "old", "", "", "", state, List.of(), List.of(), 0, List.of(Synced.values()), Map.of(), problems);
        var topic = new LinkStatus.Topic(
                TOPIC, state, Optional.empty(), Optional.empty(), Optional.empty(), List.of(), promotion);
        var relayed = new RelayedReader("old", this::relay);
        return new LinkVerifier(relayed, mirror, name -> !name.startsWith("min."), () -> awaitSync.getAsBoolean())
                .verify(new LinkStatus(link, Optional.empty(), Optional.empty(), List.of(topic)), _ -> true, List::of);
    }

    /// Through the wire format, in both directions.
    private SourceRead.Result relay(SourceRead request) {
        var wire = SourceRead.extension();
        SourceRead.Result result = RelayedReader.respond(source, Set.of(TOPIC), wire.requestIn(wire.request(request)));
        return wire.responseIn(wire.response(result)).orElseThrow();
    }
}

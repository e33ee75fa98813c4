package io.chronik.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.iceberg.commit.RoundOutcome;
import io.chronik.iceberg.state.LogOrigin;
import io.chronik.iceberg.state.ResumePlan;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.metadata.controller.recovery.RecoveryPlanner;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class TableRestoreTest {
    private final TestTable t;
    private int restores;
    private long nowMs = System.currentTimeMillis();
    private long completeMs = 1;
    private List<Uuid> sourceIds = List.of();

    TableRestoreTest(@TempDir Path directory) {
        t = new TestTable(directory);
    }

    private void produce(Number... values) {
        for (Number n : values) t.topics.append("t", 0, 1_000, "k" + n, "{\"n\":" + n + "}");
    }

    private void commit(Number... values) {
        produce(values);
        t.round();
    }

    /// The topic keeps its id, and its epochs reveal nothing.
    private void restore(String from, String to, Number... values) {
        t.topics.create("t", 2);
        produce(values);
        t.clusterId = to;
        List<Long> ends = List.of((long) values.length, 0L);
        t.restore = Optional.of(new LogOrigin.Restore(
                ++restores, restores, from, false, ends, List.of(completeMs, completeMs), List.of()));
    }

    /// The topic gets another id, and is from the backup of one that had its name at `pointMs`.
    private void restoreTopic(long pointMs, Number... values) {
        t.topic = t.topics.create("t", 2);
        produce(values);
        t.restore = Optional.of(new LogOrigin.Restore(
                ++restores, pointMs, t.clusterId, true, List.of((long) values.length, 0L), List.of(), sourceIds));
    }

    private void assertRows(Integer... values) {
        assertThat(t.rows("n::INTEGER")).map(Integer::valueOf).containsExactlyInAnyOrder(values);
    }

    private List<String> resume(long endOffset, Map<Integer, Long> offsets) {
        var log = t.logOf(new PartitionRange(0, 0, endOffset));
        return t.committer.resume(
                TableSettings.of("t", t.settings),
                t.version().state().source(),
                state -> ResumePlan.of(
                        state,
                        t.originOf(t.topic.id()),
                        List.of(log),
                        offsets,
                        (each, position) -> t.committer.hasLast("t", t.topic, each, position),
                        ++nowMs));
    }

    @Test
    void aTableFollowsRestoresOfAnyClusterThatItHasRead() {
        commit(1, 2, 3);
        restore("first", "second", 1);
        commit(4, 5, 6);
        restore("second", "third", 1, 4);
        commit(7);
        restore("first", "fourth", 1, 2, 3, 8);
        commit(9);
        restore("first", "fifth", 1, 2, 3, 8);
        commit(10, 11);
        assertRows(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);
    }

    @Test
    void aRestoreThatTheTableHasMissedNeedsTheOperator() {
        commit(1, 2, 3);
        restore("unseen", "third", 1, 4);
        assertThatThrownBy(() -> commit(5, 6)).hasMessageContaining("iceberg resume");
        assertThatThrownBy(() -> resume(4, Map.of(0, 5L))).hasMessageContaining("from 0 to 4");
        resume(4, Map.of(0, 1L));
        t.round();
        assertRows(1, 2, 3, 4, 5, 6);
    }

    @Test
    void aTableOfFormat1FollowsARestore() {
        t.allowsFormat2 = false;
        commit(1, 2);
        assertThat(t.version().state().format()).isOne();
        t.allowsFormat2 = true;
        restore("first", "second", 1);
        t.epochs = List.of(new EpochStart(RecoveryPlanner.EPOCH_SKIP, 1));
        commit(3, 4);
        commit(5);
        assertRows(1, 2, 3, 4, 5);
    }

    @Test
    void aConversionGoesOnAfterARestore() {
        t.settings.put(TableSettings.MAX_REWRITE, "0");
        for (int n = 1; n <= 4; n++) commit(n);
        produce(9.25);
        t.step(t.committer);
        assertThat(t.version().state().decoding().conversion()).isPresent();
        restore("first", "second", 1);
        commit(5.25);
        assertRows(1, 2, 3, 4, 5);
    }

    @Test
    void newRecordsBeatRowsAndTombstonesWithHigherOffsets() {
        t.settings.put("chronik.iceberg.mode", "latest");
        produce(1, 2, 3, 4, 5, 6, 7, 8, 9);
        t.topics.append("t", 0, 1_000, "k10", null);
        t.round();
        restore("first", "second");
        commit(9, 10);
        t.topics.append("t", 1, 5, "k10", "{}");
        t.round();
        assertThat(t.rows("_key, _offset")).hasSize(10).contains("k9|0", "k10|1");

        t.cleanEndOffset = 3;
        assertThatThrownBy(() -> commit(11)).hasMessageContaining("iceberg resume");
        assertThat(resume(3, Map.of())).singleElement().asString().contains("compacted");
        assertThat(t.version().state().progress().missedOffsets()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLatestTableGetsBackTheRowsThatLostRecordsHadReplacedOrDeleted(boolean isRestore) {
        // Given
        t.settings.put("chronik.iceberg.mode", "latest");
        produce(1, 2);
        t.topics.append("t", 0, 1_000, "k1", null);
        t.topics.append("t", 0, 1_000, "k2", "{\"n\":666}");
        t.round();

        // When
        if (isRestore) restore("first", "second", 1, 2);
        else {
            t.topics.create("t", 2);
            t.epochs = List.of(new EpochStart(0, 0), new EpochStart(1, 2));
            produce(1, 2);
            resume(2, Map.of());
        }
        commit(3);

        // Then
        assertRows(1, 2, 3);
    }

    @Test
    void aTruncatedOrRecreatedTopicIsResumed() {
        commit(1, 2);
        t.topics.create("t", 2);
        t.epochs = List.of(new EpochStart(0, 0), new EpochStart(1, 1));
        assertThatThrownBy(() -> commit(1, 3, 4)).hasMessageContaining("iceberg resume");
        assertThat(resume(3, Map.of())).singleElement().asString().contains("continues at 1");
        t.round();

        t.topic = t.topics.create("t", 2);
        assertThatThrownBy(() -> commit(5)).hasMessageContaining("iceberg resume");
        resume(1, Map.of());
        t.round();
        assertThat(resume(1, Map.of())).isEmpty();
        assertRows(1, 2, 3, 4, 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 12})
    void aTopicThatIsUndeletedInPlaceOfItsSuccessorIsResumedWhereTheTableLeftIt(int successors) {
        // Given
        commit(1, 2);
        ScannedTopic first = t.topic;
        for (int i = 0; i < successors; i++) {
            t.topic = t.topics.create("t", 2);
            resume(0, Map.of());
        }
        commit(10);

        // When
        t.topic = t.topics.create("t", 2);
        t.formerIds = List.of(first.id());
        produce(1, 2, 3);

        // Then
        assertThat(resume(3, Map.of())).singleElement().asString().contains("continues at 2");
        t.round();
        assertRows(1, 2, 10, 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLatestTableGetsBackTheRowsThatLostRecordsOfAnotherPartitionHadReplaced(int restoredPartitions) {
        // Given
        t.settings.put("chronik.iceberg.mode", "latest");
        commit(1, 2);
        t.topics.append("t", 1, 2_000, "k1", null);
        t.topics.append("t", 1, 2_000, "k2", "{\"n\":666}");
        t.round();

        // When
        var partitions = t.topics.create("t", restoredPartitions);
        t.topic = new ScannedTopic("t", t.topic.id(), partitions.partitionCount(), false, true);
        produce(1, 2);
        t.clusterId = "second";
        List<Long> ends = List.of(2L, 0L).subList(0, restoredPartitions);
        t.restore = Optional.of(new LogOrigin.Restore(1, 1, "first", false, ends, List.of(), List.of()));
        commit(3);

        // Then
        assertRows(1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostRecordDoesNotBeatOneThatIsReadAgainAfterItsOffset(boolean isRestore) {
        // Given
        t.settings.put("chronik.iceberg.mode", "latest");
        produce(1, 2, 3, 4, 5);
        t.topics.append("t", 1, 2_000, "k4", null);
        t.topics.append("t", 1, 2_000, "k5", "{\"n\":666}");
        t.round();

        // When partition 1 is past its lost offsets, a commit before the keys' surviving records are read
        if (isRestore) restore("first", "second", 1, 2, 3, 4, 5);
        else {
            t.topic = t.topics.create("t", 2);
            produce(1, 2, 3, 4, 5);
            resume(5, Map.of());
        }
        t.topics.append("t", 1, 3_000, "k6", "{\"n\":6}");
        t.topics.append("t", 1, 3_000, "k3", "{\"n\":33}");
        t.maxOffsets = 2;
        for (int i = 0; i < 3; i++) t.round();

        // Then
        assertRows(1, 2, 33, 4, 5, 6);
    }

    @Test
    void aRestoreThatGivesATopicItsFormerIdBackContinuesItsTable() {
        commit(1);
        ScannedTopic first = t.topic;
        t.formerIds = List.of(first.id());
        t.topic = t.topics.create("t", 2);
        commit(1, 2);

        t.topic = first;
        t.formerIds = List.of();
        restore("first", "second", 1);
        commit(3);

        assertRows(1, 2, 3);
    }

    @Test
    void aTopicThatIsUndeletedUnderAnotherNameAndThenItsOwnContinuesItsTable() {
        commit(1, 2);
        t.formerIds = List.of(t.topic.id());
        t.topic = t.topics.create("t", 2);

        commit(1, 2, 3);
        commit(4);

        assertRows(1, 2, 3, 4);
    }

    @Test
    void aClusterThatKeepsItsIdStopsATableThatHasMissedARestore() {
        commit(1, 2, 3);
        restore("first", "first", 1, 4);
        t.epochs = List.of(new EpochStart(2 * RecoveryPlanner.EPOCH_SKIP, 2));

        assertThatThrownBy(() -> commit(5)).hasMessageContaining("iceberg resume");
    }

    @Test
    void aRecreatedTopicIsResumedAtItsStartAlsoAfterARestoreOfTheCluster() {
        commit(1, 2, 3);
        t.topic = t.topics.create("t", 2);
        restore("first", "second", 4, 5);

        assertThat(resume(2, Map.of())).singleElement().asString().contains("continues at 0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoreDoesNotHideATruncation(boolean hasTableSeenIt) {
        commit(1, 2, 3);
        if (hasTableSeenIt) {
            t.topics.create("t", 2);
            t.epochs = List.of(new EpochStart(0, 0), new EpochStart(1, 1));
            assertThatThrownBy(() -> commit(1, 4)).hasMessageContaining("iceberg resume");
        } else {
            completeMs = Long.MAX_VALUE;
        }

        restore("first", "second", 1, 4);
        t.epochs = List.of(new EpochStart(RecoveryPlanner.EPOCH_SKIP, 2));

        assertThatThrownBy(() -> commit(5)).hasMessageContaining("iceberg resume");
        resume(3, Map.of(0, 1L));
        t.round();
        assertRows(1, 2, 3, 4, 5);
    }

    @Test
    void aResumedLatestTableOfFormat1IsStillConverted() {
        t.allowsFormat2 = false;
        t.settings.put("chronik.iceberg.mode", "latest");
        commit(1);
        t.allowsFormat2 = true;
        t.topic = t.topics.create("t", 2);

        resume(0, Map.of());

        assertThat(t.step(t.committer)).isInstanceOf(RoundOutcome.Converting.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsThatARestoreBringsBackBelowTheFirstRowAreCounted(boolean isOfCluster) {
        // Given
        produce(1, 2, 3, 4, 5);
        t.topics.deleteBefore("t", 0, 3);
        t.round();

        // When
        if (isOfCluster) restore("first", "second", 1, 2, 3, 4, 5);
        else {
            restoreTopic(1, 1, 2, 3, 4, 5);
            assertThat(resume(5, Map.of())).anyMatch(effect -> effect.contains("3 offsets"));
        }
        commit(6);
        commit(7);

        // Then
        assertRows(4, 5, 6, 7);
        assertThat(t.version().state().progress().missedOffsets()).isEqualTo(3);
    }

    @Test
    void aLatestTableGetsTheKeysThatARestoreBringsBackBelowItsFirstRow() {
        t.settings.put("chronik.iceberg.mode", "latest");
        produce(1, 2, 3);
        t.topics.deleteBefore("t", 0, 2);
        t.round();

        restore("first", "second", 1, 2, 3);
        t.round();

        assertRows(1, 2, 3);
        assertThat(t.version().state().progress().missedOffsets()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void theBackupOfAnEarlierTopicWithTheSameNameIsReadFromItsStart(int records) {
        commit(1, 2, 3);
        restoreTopic(1, Arrays.copyOf(new Number[] {11, 12, 13, 14}, records));

        assertThat(resume(records, Map.of())).singleElement().asString().contains("continues at 0", "another topic");
        t.round();

        assertThat(t.rows("n")).hasSize(3 + records);
    }

    @Test
    void aBackupOfTheTablesOwnTopicIsContinuedAtItsEnd() {
        commit(1, 2, 3);
        restoreTopic(System.currentTimeMillis() + 1, 1, 2);

        assertThat(resume(2, Map.of())).singleElement().asString().contains("continues at 2");
        commit(4);

        assertRows(1, 2, 3, 4);
    }

    @Test
    void theBackupOfALaterTopicWithTheSameNameIsReadFromItsStart() {
        commit(1, 2, 3);
        sourceIds = List.of(Uuid.randomUuid());
        restoreTopic(System.currentTimeMillis() + 1, 11, 12);

        resume(2, Map.of());
        t.round();

        assertRows(1, 2, 3, 11, 12);
    }

    @Test
    void aBackupThatIsOlderThanTheTableIsKnownByTheIdsOfItsTopic() {
        commit(1, 2, 3);
        sourceIds = List.of(Uuid.randomUuid(), t.topic.id());
        restoreTopic(1, 1, 2);

        resume(2, Map.of());
        commit(4);

        assertRows(1, 2, 3, 4);
    }
}

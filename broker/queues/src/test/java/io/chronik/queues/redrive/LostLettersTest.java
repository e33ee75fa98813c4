package io.chronik.queues.redrive;

import static io.chronik.queues.redrive.RedriveFixture.DEAD;
import static io.chronik.queues.redrive.RedriveFixture.JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.redrive.RedriveResponse.Outcome;
import io.chronik.api.history.LeaderState;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.api.history.LogFacts;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.recovery.Loss;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.partition.stored.LetterState;
import io.chronik.queues.partition.stored.StoredLetter;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The ledger after its topics have lost records, or got other ids.
class LostLettersTest {
    private static final QueueId QUEUE = new QueueId("workers", JOBS.topicId(), 0);
    private static final Uuid OTHER_ID = new Uuid(9, 9);

    private final Ledger ledger = new Ledger();
    private ClusterImage image = ClusterImage.EMPTY.apply(new Command.CreateTopic(
            DEAD.topic(), DEAD.topicId(), List.of(PartitionImage.fresh(List.of(1), List.of(1))), new TreeMap<>()));
    private Optional<LeaderState> leader = Optional.empty();

    private LetterLogs logs() {
        return new LetterLogs(
                image,
                id -> leader.map(
                        state -> LogFacts.of(image, image.topic(id.topicId()).orElseThrow(), state)));
    }

    private void store(List<Ledger.Change> changes) {
        for (Ledger.Change change : changes) {
            SimpleRecord stored = LedgerCodec.encode(change, 0);
            ledger.apply(LedgerCodec.decode(stored.key(), stored.value()));
        }
    }

    private static LetterId letter(long offset) {
        return new LetterId(DEAD.topicId(), 0, offset);
    }

    /// Redrives the letters below `endOffset`, and returns how many were new.
    private long redrive(QueueId queue, Uuid deadLetterTopic, long endOffset) {
        LetterId start = new LetterId(deadLetterTopic, 0, 0);
        var candidates = LongStream.range(0, endOffset)
                .mapToObj(offset -> new LedgerRequest.Candidate(queue, start.at(offset), false))
                .toList();
        Ledger.Decision decision = ledger.decide(new LedgerRequest.Return(candidates, start, 9_999, false), logs());
        store(decision.changes());
        return ((LedgerResponse.Returned) decision.response())
                .outcomes().stream().filter(Outcome.RETURNED::equals).count();
    }

    private void finish(long offset) {
        var finished = List.of(new StoredLetter(letter(offset), LetterState.FINISHED));
        store(ledger.decide(new LedgerRequest.Exchange(QUEUE, 0, finished, 0, Optional.empty()))
                .changes());
    }

    private void finalizeUpgrade() {
        image = image.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.LOST_HISTORY));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newLettersAtLostOffsetsCanBeRedrivenOnce(boolean isOfEarlierRelease) {
        // Given two pages
        if (!isOfEarlierRelease) finalizeUpgrade();
        redrive(QUEUE, DEAD.topicId(), 1_100);
        finalizeUpgrade();

        // When an unclean election keeps 1,000 letters
        var elected = new PartitionImage(List.of(1), List.of(), List.of(), List.of(1), 1, 2, 2, 2);
        image = image.apply(new Command.AssignPartition(DEAD.topicId(), 0, elected))
                .apply(new RecoveryCommand.RecordLoss(
                        new Loss(Loss.Cause.UNCLEAN_ELECTION, 1, 0, DEAD.topicId(), 0, 2, 990, 1_000)));
        store(ledger.follow(logs()));
        assertThat(ledger.isInDoubt(letter(0), logs())).as("without its leader").isTrue();
        assertThat(ledger.isInDoubt(QUEUE, logs())).isTrue();
        var epochs = List.of(new EpochStart(0, 0), new EpochStart(2, 1_000));
        leader = Optional.of(new LeaderState(0, 2, 0, 1_200, 1_200, 0, -1, Optional.empty(), epochs, Optional.empty()));
        store(ledger.follow(logs()));

        // Then
        assertThat(ledger.isInDoubt(letter(0), logs())).isFalse();
        assertThat(ledger.isInDoubt(QUEUE, logs())).isFalse();
        assertThat(redrive(QUEUE, DEAD.topicId(), 1_200)).isEqualTo(200);
        assertThat(ledger.follow(logs())).isEmpty();
        assertThat(redrive(QUEUE, DEAD.topicId(), 1_200)).isZero();
    }

    @Test
    void finishedLettersStayFinishedInANewSourceTopicOfTheSameName() {
        redrive(QUEUE, DEAD.topicId(), 3);
        finish(1);

        store(ledger.withoutTopics(JOBS.topicId()::equals, _ -> false));

        assertThat(ledger.firstUnfinished()).isEmpty();
        assertThat(redrive(new QueueId("workers", OTHER_ID, 0), DEAD.topicId(), 3))
                .isEqualTo(2);
    }

    @Test
    void anUndeleteUnderAnotherNameKeepsWhatWasRedriven() {
        redrive(QUEUE, DEAD.topicId(), 3);

        image = image.apply(new TrashCommand.TrashTopic(DEAD.topicId(), 0))
                .apply(new TrashCommand.RestoreTopic(DEAD.topicId(), OTHER_ID, "dlq.old", new TreeMap<>()));

        assertThat(redrive(QUEUE, OTHER_ID, 4)).isEqualTo(1);
    }
}

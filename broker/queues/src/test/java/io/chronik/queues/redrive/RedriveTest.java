package io.chronik.queues.redrive;

import static io.chronik.queues.deadletter.InMemoryTopics.text;
import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.REJECT;
import static io.chronik.queues.partition.Acknowledgement.RELEASE;
import static io.chronik.queues.redrive.RedriveFixture.DEAD;
import static io.chronik.queues.redrive.RedriveFixture.JOBS;
import static java.util.Optional.empty;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.chronik.admin.redrive.PausedRedrives;
import io.chronik.admin.redrive.Redrive;
import io.chronik.admin.redrive.RedriveCounts;
import io.chronik.admin.redrive.RedriveFilter;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.base.Backoff;
import io.chronik.base.Cap;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.recovery.Loss;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.queues.partition.Acknowledgement;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.redrive.RedriveFixture.Fault;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ApiError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class RedriveTest {
    private static final String GROUP = "workers";
    private static final QueueSettings PLAIN = RedriveFixture.settings(100, Backoff.OFF, false);

    private final RedriveFixture fixture = new RedriveFixture();

    @Test
    void onlyTheGroupThatFailedGetsTheOriginalBackAlthoughItHasExpired() {
        // Given two groups that share a dead-letter topic
        fixture.produce(6);
        fixture.fail(GROUP, 4, 4);
        fixture.fail("other", 3, 5);
        fixture.topics.deleteBefore(JOBS, 6);
        Leader own = fixture.lead(GROUP, 0, PLAIN);
        Leader other = fixture.lead("other", 0, PLAIN);

        // When
        RedriveCounts counts = redrive();

        // Then
        assertThat(counts).isEqualTo(new RedriveCounts(1, 0, 0, 0, 0, 3));
        assertThat(fixture.fetch(other, "m", 10)).isEmpty();
        assertThat(fixture.fetch(own, "m", 10)).singleElement().satisfies(record -> {
            assertThat(List.of(record.offset(), record.timestamp(), text(record.key()), text(record.value())))
                    .isEqualTo(List.of(4L, 104L, "0", "job 4"));
            assertThat(record.headers()).extracting(Header::key).containsExactly("third");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLetterWithoutACopyNeverDeliversTheRecordThatHasGotItsOffset(boolean isNewTopic) {
        fixture.copies = false;
        fixture.produce(3);
        fixture.fail(GROUP, 0, 2);
        fixture.source = isNewTopic
                ? RedriveFixture.sourceLog(new Uuid(9, 9), -1, new EpochStart(0, 0))
                : RedriveFixture.sourceLog(JOBS.topicId(), 2, new EpochStart(0, 0), new EpochStart(2, 1));
        Leader queue = fixture.lead(GROUP, 2, PLAIN);

        redrive();

        assertThat(fixture.fetch(queue, "m", 10)).hasSize(isNewTopic ? 0 : 1);
        assertThat(fixture.report.lostCount()).isEqualTo(isNewTopic ? 3 : 2);
    }

    @Test
    void theLetterOfALostJobHasNoDuplicateInThatOfTheJobAtItsOffset() {
        fixture.copies = false;
        fixture.produce(1);
        fixture.fail(GROUP, 0, 0);
        fixture.failedEpoch = 2;
        fixture.fail(GROUP, 0, 0);
        fixture.fail(GROUP, 0, 0);

        assertThat(redrive()).isEqualTo(new RedriveCounts(2, 0, 1, 0, 0, 0));
    }

    @Test
    void aNewLetterAtTheOffsetOfALostOneIsNotDeliveredInItsPlace() {
        // Given a letter in the window
        fixture.image = fixture.image.apply(new Command.CreateTopic(
                DEAD.topic(), DEAD.topicId(), List.of(PartitionImage.fresh(List.of(1), List.of(1))), new TreeMap<>()));
        failed(1);
        Leader queue = fixture.lead(GROUP, 0, PLAIN);
        redrive();

        // When its partition loses it, and the ledger forgets it
        var elected = new PartitionImage(List.of(1), List.of(), List.of(), List.of(1), 1, 2, 2, 2);
        fixture.image = fixture.image
                .apply(new Command.AssignPartition(DEAD.topicId(), 0, elected))
                .apply(new RecoveryCommand.RecordLoss(
                        new Loss(Loss.Cause.UNCLEAN_ELECTION, 1, 0, DEAD.topicId(), 0, 2, 0, 0)));
        fixture.ledger.withoutTopics(_ -> false, _ -> true).forEach(fixture.ledger::apply);

        // Then
        assertThat(fixture.fetch(queue, "m", 10)).isEmpty();
        redrive();
        assertThat(fixture.fetch(queue, "m", 10)).hasSize(1);
    }

    @Test
    void aLetterWithoutACopyFindsItsRecordInAMirror() {
        fixture.copies = false;
        fixture.produce(3);
        fixture.fail(GROUP, 0, 2);
        fixture.source = RedriveFixture.sourceLog(new Uuid(9, 9), -1, new EpochStart(4, 0));
        fixture.mirrored = Optional.of(JOBS.topicId());
        Leader queue = fixture.lead(GROUP, 4, PLAIN);

        redrive();

        assertThat(fixture.fetch(queue, "m", 10)).hasSize(3);
    }

    @Test
    void ownRecordsWaitUntilTheKeysOfAllRedrivenOnesAreKnown() {
        // Given more dead letters than fit into the window, and a ledger that is slow to tell
        failed(3);
        Leader queue = fixture.lead(GROUP, 0, RedriveFixture.settings(2, Backoff.OFF, true));
        fixture.faults = () -> RedriveFixture.Fault.LOSE_REQUEST;

        // When
        redrive();
        fixture.produce(1);

        // Then
        assertThat(queue.fetchOwn("m", 10)).as("none is taken").isEmpty();
        fixture.faults = () -> RedriveFixture.Fault.NONE;
        fixture.lanes.advance(100);
        assertThat(queue.fetchOwn("m", 10)).as("none is read").isEmpty();
        assertThat(acceptAll(queue)).containsExactly(0L, 1L, 2L, 3L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJobThatHasFailedAgainKeepsItsPlaceAmongThoseOfItsKey(boolean isUpgraded) {
        // Given a trial of the first of more letters than a window and a page have
        if (!isUpgraded) fixture.image = ClusterImage.EMPTY;
        failed(1_200);
        Leader queue = fixture.lead(GROUP, 0, RedriveFixture.settings(50, Backoff.OFF, true));
        failAgain(queue);

        // When all are redriven before a consumer comes
        assertThat(redrive()).isEqualTo(new RedriveCounts(1_200, 1, 0, 0, 0, 0));

        // Then
        assertThat(acceptAll(queue).stream().filter(offset -> offset % 2 == 0))
                .hasSize(600)
                .isSorted();
    }

    @Test
    void aSlowRedriveReturnsAJobThatHasFailedAgainBeforeTheLaterOnesOfItsKey() {
        failed(6);
        Leader queue = fixture.lead(GROUP, 0, RedriveFixture.settings(50, Backoff.OFF, true));
        failAgain(queue);
        Redrive redrive = new Redrive(fixture, GROUP, RedriveFilter.ALL, false);
        List<Long> delivered = new ArrayList<>();
        RedriveCounts counts = RedriveCounts.NONE;

        for (var next = Optional.of(Redrive.Cursor.START); next.isPresent(); ) {
            Redrive.Step step = redrive.step(next.get(), 1);
            delivered.addAll(acceptAll(queue));
            counts = counts.plus(step.counts());
            next = step.next();
        }

        assertThat(delivered).hasSize(6).containsSubsequence(0L, 2L, 4L).containsSubsequence(1L, 3L, 5L);
        assertThat(counts).isEqualTo(new RedriveCounts(6, 1, 0, 0, 0, 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void moreRepeatedFailuresThanTheCommandRemembersKeepTheirOrder(boolean forgetsBetweenSteps) {
        // Given four jobs that have failed again
        failed(8);
        Leader queue = fixture.lead(GROUP, 0, RedriveFixture.settings(50, Backoff.OFF, true));
        new Redrive(fixture, GROUP, RedriveFilter.ALL, false).step(Redrive.Cursor.START, 4);
        for (int i = 0; i < 4; i++)
            fixture.acknowledge(queue, "m", queue.fetch("m", 1).getFirst().offset(), REJECT);
        List<Long> delivered = new ArrayList<>();

        // When
        RedriveCounts total = Cap.withSeed(seedWithSmallest("redrive.repeated.letters"), () -> {
            Redrive redrive = new Redrive(fixture, GROUP, RedriveFilter.ALL, false);
            RedriveCounts counts = RedriveCounts.NONE;
            for (var next = Optional.of(Redrive.Cursor.START); next.isPresent(); ) {
                if (forgetsBetweenSteps) redrive = new Redrive(fixture, GROUP, RedriveFilter.ALL, false);
                Redrive.Step step = redrive.step(next.get(), 1);
                delivered.addAll(acceptAll(queue));
                counts = counts.plus(step.counts());
                next = step.next();
            }
            return counts;
        });

        // Then
        assertThat(delivered).hasSize(8).containsSubsequence(0L, 2L, 4L, 6L).containsSubsequence(1L, 3L, 5L, 7L);
        if (!forgetsBetweenSteps) assertThat(total).isEqualTo(new RedriveCounts(8, 4, 0, 0, 0, 0));
    }

    private static long seedWithSmallest(String cap) {
        return LongStream.range(0, 100)
                .filter(seed -> Cap.withSeed(seed, Cap.of(cap, 100, 1)::value) == 1)
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"true, 1201", "false, 1601"})
    void moreLettersThanTheLeaderCanSortAtOnceKeepTheirOrder(boolean isUpgraded, int count) {
        // Given letters whose last is that of the first job, and room for one page of them
        if (!isUpgraded) fixture.image = ClusterImage.EMPTY;
        fixture.produce(count);
        fixture.fail(GROUP, 1, count - 1);
        fixture.fail(GROUP, 0, 0);
        redrive();
        var limits = new QueueSettings.Limits(1, 1, true);
        var settings =
                new QueueSettings(1_000, 3, 50, PLAIN.window(), true, true, Backoff.OFF, PLAIN.delay(), true, limits);

        // When
        List<Long> delivered = acceptAll(fixture.lead(GROUP, 0, settings));

        // Then
        assertThat(delivered).hasSize(count);
        assertThat(delivered.stream().filter(offset -> offset % 2 == 0)).isSorted();
    }

    @Test
    @Tag("slow")
    void beforeTheUpgradeMoreLettersThanTheLedgerCanNameWaitForIt() {
        // Given a first job whose letter is the last
        ClusterImage upgraded = fixture.image;
        fixture.image = ClusterImage.EMPTY;
        fixture.produce(10_001);
        fixture.fail(GROUP, 1, 10_000);
        fixture.fail(GROUP, 0, 0);
        redrive();
        Leader queue = fixture.lead(GROUP, 0, RedriveFixture.settings(50, Backoff.OFF, true));
        assertThat(queue.fetch("m", 10)).isEmpty();
        assertThat(queue.queue.obstacle().orElseThrow()).contains("finalize");

        // When
        fixture.image = upgraded;
        fixture.lanes.advance(RedriveQueue.POLL_MS);

        // Then
        assertThat(offsets(queue.fetch("m", 10))).startsWith(0L);
        assertThat(queue.queue.obstacle()).isEmpty();
    }

    private void failAgain(Leader queue) {
        new Redrive(fixture, GROUP, RedriveFilter.ALL, false).step(Redrive.Cursor.START, 1);
        assertThat(offsets(queue.fetch("m", 10))).containsExactly(0L);
        fixture.acknowledge(queue, "m", 0, REJECT);
    }

    private List<Long> acceptAll(Leader queue) {
        List<Long> accepted = new ArrayList<>();
        for (List<Record> records; !(records = queue.fetch("m", 10)).isEmpty(); ) {
            for (Record record : records) fixture.acknowledge(queue, "m", record.offset(), ACCEPT);
            accepted.addAll(offsets(records));
        }
        return accepted;
    }

    @Test
    void lettersThatNoFetchWaitsForStayWithinTheMemory() {
        fixture.topics.append(JOBS, Compression.NONE, new SimpleRecord(1, new byte[500_000]));
        List<Leader> queues = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            fixture.fail("group" + i, 0, 0);
            fixture.redrive("group" + i, RedriveFilter.ALL, false);
            queues.add(fixture.lead("group" + i, 0, PLAIN));
        }

        for (Leader queue : queues) queue.run(queue.queue::isReady);

        assertThat(fixture.memory.usedBytes()).isBetween(500_000L, 2_000_000L);
    }

    @Test
    void aWindowFullOfRecordsThatAreNotDueIsAStall() {
        Header[] due = {new RecordHeader("due", "900000000".getBytes(StandardCharsets.UTF_8))};
        SimpleRecord job = new SimpleRecord(1, new byte[1], new byte[1], due);
        fixture.topics.append(JOBS, Compression.NONE, job, job);
        fixture.fail(GROUP, 0, 1);
        var delay = QueueSettings.Delay.of("due", 10, true, true);
        Leader queue = fixture.lead(
                GROUP,
                0,
                new QueueSettings(
                        1_000,
                        3,
                        1,
                        PLAIN.window(),
                        true,
                        true,
                        PLAIN.backoff(),
                        delay,
                        true,
                        new QueueSettings.Limits(9, 0, true)));

        redrive();

        assertThat(queue.queue.obstacle()).isEmpty();
        assertThat(fixture.fetch(queue, "m", 10)).isEmpty();
        assertThat(queue.queue.obstacle()).isPresent();
    }

    @Test
    void aRedrivenRecordWaitsForItsDueTime() {
        Header[] due = {
            new RecordHeader(
                    "due", Long.toString(fixture.lanes.nowMs() + 100_000).getBytes(StandardCharsets.UTF_8))
        };
        fixture.topics.append(JOBS, Compression.NONE, new SimpleRecord(1, new byte[1], new byte[1], due));
        fixture.fail(GROUP, 0, 0);
        var delay = QueueSettings.Delay.of("due", 10, true, true);
        Leader queue = fixture.lead(
                GROUP,
                0,
                new QueueSettings(
                        1_000, 3, 100, PLAIN.window(), true, true, PLAIN.backoff(), delay, false, PLAIN.limits()));

        redrive();

        assertThat(fixture.fetch(queue, "m", 10)).isEmpty();
        fixture.lanes.advance(99_999);
        assertThat(fixture.fetch(queue, "m", 10)).isEmpty();
        fixture.lanes.advance(1);
        assertThat(fixture.fetch(queue, "m", 10)).hasSize(1);
    }

    @Test
    @Tag("slow")
    void aSecondRunReturnsOnlyWhatTheFilterSkipped() {
        failed(3_000);
        var thirds = new RedriveFilter(empty(), empty(), empty(), empty(), empty(), List.of("third=0"), empty());

        assertThat(fixture.redrive(GROUP, thirds, true)).isEqualTo(new RedriveCounts(1_000, 0, 0, 2_000, 0, 0));
        assertThat(fixture.redrive(GROUP, thirds, false)).isEqualTo(new RedriveCounts(1_000, 0, 0, 2_000, 0, 0));
        assertThat(redrive()).isEqualTo(new RedriveCounts(2_000, 1_000, 0, 0, 0, 0));
        assertThat(redrive()).isEqualTo(new RedriveCounts(0, 3_000, 0, 0, 0, 0));
        assertThat(fixture.ledger.heapBytes()).isLessThan(1_000);
    }

    @Test
    void everyConditionOfAFilterSelects() {
        failed(4);
        long laterMs = fixture.lanes.nowMs() + 5_000;
        fixture.lanes.advance(5_000);
        fixture.produce(1);
        fixture.fail(GROUP, 4, 4);
        Optional<Long> later = Optional.of(laterMs);
        List<String> none = List.of();

        assertThat(List.of(
                        new RedriveFilter(Optional.of("mail"), empty(), empty(), empty(), empty(), none, empty()),
                        new RedriveFilter(
                                Optional.of("jobs"), Optional.of(0), empty(), empty(), empty(), none, empty()),
                        new RedriveFilter(empty(), Optional.of(1), empty(), empty(), empty(), none, empty()),
                        new RedriveFilter(empty(), empty(), later, empty(), empty(), none, empty()),
                        new RedriveFilter(empty(), empty(), empty(), later, empty(), none, empty()),
                        new RedriveFilter(empty(), empty(), empty(), empty(), Optional.of("1"), none, empty()),
                        new RedriveFilter(empty(), empty(), empty(), empty(), empty(), List.of("third"), empty()),
                        new RedriveFilter(empty(), empty(), empty(), empty(), empty(), none, Optional.of("REJECTED")),
                        new RedriveFilter(empty(), empty(), empty(), empty(), empty(), none, Optional.of("count"))))
                .map(filter -> fixture.redrive(GROUP, filter, true).redriven())
                .containsExactly(0L, 5L, 0L, 1L, 4L, 2L, 5L, 5L, 0L);
    }

    @Test
    @Tag("slow")
    void copiesThatLieFarApartAreReturnedOnce() {
        long first = fixture.topics.endOffset(RedriveFixture.JOBS);
        SimpleRecord[] jobs = new SimpleRecord[1_000];
        Arrays.fill(jobs, new SimpleRecord(1, new byte[1]));
        for (int i = 0; i < 21_000; i += jobs.length) {
            fixture.topics.append(RedriveFixture.JOBS, Compression.NONE, jobs);
            fixture.fail("far", first + i, first + i + jobs.length - 1);
        }
        fixture.fail("far", first, first);

        RedriveCounts counts = fixture.redrive("far", RedriveFilter.ALL, false);

        assertThat(counts.redriven()).isEqualTo(21_000);
        assertThat(counts.duplicates()).isOne();
    }

    @Test
    void copiesOfOneDeadLetterAreReturnedOnce() {
        failed(3);
        fixture.fail(GROUP, 0, 2);

        assertThat(redrive()).isEqualTo(new RedriveCounts(3, 0, 3, 0, 0, 0));
        assertThat(fixture.lead(GROUP, 0, PLAIN).waiting()).isEqualTo(3);
    }

    @Test
    void copiesInDifferentRequestsOfTheConsoleAreReturnedOnce() {
        failed(3);
        fixture.fail(GROUP, 0, 2);
        PausedRedrives paused = new PausedRedrives();
        RedriveCounts counts = RedriveCounts.NONE;

        for (var next = Optional.of(Redrive.Cursor.START); next.isPresent(); ) {
            Redrive redrive = paused.resume("pass", next.get(), fixture, GROUP, RedriveFilter.ALL, false);
            Redrive.Step step = redrive.step(next.get(), 1);
            counts = counts.plus(step.counts());
            next = step.next();
            next.ifPresent(at -> paused.pause("pass", at, redrive));
        }

        assertThat(counts).isEqualTo(new RedriveCounts(3, 0, 3, 0, 0, 0));
    }

    @Test
    void aRecordThatFailsAgainGetsANewDeadLetterThatCanBeRedriven() {
        failed(2);
        Leader queue = fixture.lead(GROUP, 0, PLAIN);
        redrive();
        fixture.fetch(queue, "m", 10);

        fixture.acknowledge(queue, "m", 0, ACCEPT);
        fixture.acknowledge(queue, "m", 1, REJECT);

        Record again = fixture.topics.records(DEAD).getLast();
        DeadLetter letter = DeadLetter.of(again).orElseThrow();
        assertThat(List.of(letter.offset(), letter.redriveCount(), text(again.value())))
                .isEqualTo(List.of(1L, 1, "job 1"));
        assertThat(DeadLetter.originalHeaders(again)).hasSize(1);
        assertThat(queue.waiting()).isZero();
        assertThat(redrive()).isEqualTo(new RedriveCounts(1, 2, 0, 0, 0, 0));
        assertThat(offsets(fixture.fetch(queue, "m", 10))).containsExactly(1L);
    }

    @Test
    void aLedgerThatKeepsFailingIsLoggedOnceAMinute() {
        // Given
        Queue<ILoggingEvent> lines = new ConcurrentLinkedQueue<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent line) {
                if (String.valueOf(line.getKeyValuePairs()).contains("without-ledger")) lines.add(line);
            }
        };
        appender.start();
        Logger log = (Logger) LoggerFactory.getLogger("io.chronik.queues");
        log.addAppender(appender);
        fixture.faults = () -> RedriveFixture.Fault.LOSE_REQUEST;

        // When
        fixture.lead("without-ledger", 0, PLAIN);
        fixture.lanes.advance(170_000);
        log.detachAppender(appender);

        // Then
        assertThat(lines).hasSize(3).allMatch(line -> line.getMessage().startsWith("cannot reach the redrive topic"));
    }

    @Test
    void withoutACopyTheRecordComesFromTheSourceWhileThatHasIt() {
        fixture.copies = false;
        failed(3);
        fixture.topics.deleteBefore(JOBS, 1);
        assertThat(redrive()).isEqualTo(new RedriveCounts(2, 0, 0, 0, 1, 0));
        fixture.topics.deleteBefore(JOBS, 2);

        List<Record> records = fixture.fetch(fixture.lead(GROUP, 0, PLAIN), "m", 10);

        assertThat(records).map(record -> text(record.value())).containsExactly("job 2");
        assertThat(fixture.report.lostCount()).isEqualTo(1);
        assertThat(fixture.report.findings()).hasSize(1);
    }

    @Test
    void locksBackOffAndTheDeliveryLimitApply() {
        failed(1);
        redrive();
        Leader queue = fixture.lead(GROUP, 0, RedriveFixture.settings(100, new Backoff(500, 500), false));

        assertThat(fixture.fetch(queue, "a", 1)).hasSize(1);
        assertThat(fixture.acknowledge(queue, "b", 0, ACCEPT)).containsExactly(Errors.INVALID_RECORD_STATE);
        fixture.lanes.advance(1_000);
        queue.onChange();
        fixture.lanes.advance(499);
        assertThat(fixture.acknowledge(queue, "a", 0, ACCEPT)).containsExactly(Errors.INVALID_RECORD_STATE);
        assertThat(fixture.fetch(queue, "b", 1)).isEmpty();
        fixture.lanes.advance(1);
        assertThat(fixture.fetch(queue, "b", 1)).hasSize(1);
        queue.run(() -> queue.partition.releaseMember("b", false, fixture.lanes.nowMs()));
        for (int delivery = 2; delivery <= 3; delivery++) {
            assertThat(fixture.fetch(queue, "b", 1)).hasSize(1);
            assertThat(fixture.acknowledge(queue, "b", 0, RELEASE)).containsExactly(Errors.NONE);
            fixture.lanes.advance(500);
        }

        DeadLetter letter = DeadLetter.of(fixture.topics.records(DEAD).get(1)).orElseThrow();
        assertThat(letter.deliveryCount()).isEqualTo(3);
        assertThat(letter.message()).contains("delivery count");
    }

    @Test
    void withOrderPerKeyRedrivenRecordsOfOneKeyComeOneAtATime() {
        failed(6);
        redrive();
        Leader queue = fixture.lead(GROUP, 0, RedriveFixture.settings(100, Backoff.OFF, true));

        assertThat(offsets(fixture.fetch(queue, "m", 10))).containsExactly(0L, 1L);
        fixture.acknowledge(queue, "m", 0, ACCEPT);
        fixture.acknowledge(queue, "m", 1, RELEASE);
        assertThat(offsets(fixture.fetch(queue, "m", 10))).containsExactly(1L, 2L);
    }

    @Test
    void withOrderPerKeyARedrivenRecordWaitsForItsKeyAndKeepsItUntilItsEndIsStored() {
        failed(1);
        // Given a later job of its key in flight
        Leader queue = fixture.lead(GROUP, 0, RedriveFixture.settings(100, Backoff.OFF, true));
        fixture.produce(2);
        assertThat(offsets(queue.fetch("m", 10))).containsExactly(1L, 2L);

        // When
        redrive();

        // Then
        assertThat(queue.fetch("m", 10)).isEmpty();
        fixture.acknowledge(queue, "m", 2, RELEASE);
        assertThat(offsets(queue.fetch("m", 10))).containsExactly(0L);
        fixture.faults = () -> Fault.LOSE_REQUEST;
        fixture.acknowledge(queue, "m", 0, ACCEPT);
        assertThat(queue.fetch("m", 10)).isEmpty();
        fixture.faults = () -> Fault.NONE;
        fixture.lanes.advance(100);
        assertThat(offsets(queue.fetch("m", 10))).containsExactly(2L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNegativeTimestampComesBackAsNone(boolean copies) {
        fixture.copies = copies;
        fixture.produce(1);
        fixture.topics.setLastTimestamp(JOBS, -5);
        fixture.fail(GROUP, 0, 0);
        redrive();

        assertThat(fixture.fetch(fixture.lead(GROUP, 0, PLAIN), "m", 1))
                .map(Record::timestamp)
                .containsExactly(-1L);
    }

    /// The ledger's record is from the code of release 1145487, whose leader of epoch 3 has finished the first
    /// letter, delivered the second twice, got a reject for the third, and not begun the fourth.
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aRedriveOfTheLastReleaseContinues(boolean isFinalized, boolean copies) {
        // Given letters without an origin
        if (!isFinalized) fixture.image = ClusterImage.EMPTY;
        fixture.produce(5);
        for (Record job : fixture.topics.records(JOBS)) {
            var letter = new DeadLetter(JOBS.topicPartition(), job.offset(), GROUP, 1, "", 1, 1, copies, 0, empty());
            Header[] headers = letter.headersAfter(new Header[0]);
            fixture.topics.append(
                    DEAD,
                    Compression.NONE,
                    new SimpleRecord(1, copies ? job.key() : null, copies ? job.value() : null, headers));
        }
        String key = "0000000000000000000100000000000000010000000000000000000000020000000000000002"
                + "000000000000000000000000776f726b657273";
        String value = "00000000000300ff000300430001ff00ff00ff00fb00";
        fixture.ledger.apply(LedgerCodec.decode(
                ByteBuffer.wrap(HexFormat.of().parseHex(key)),
                ByteBuffer.wrap(HexFormat.of().parseHex(value))));

        // When
        Leader queue = fixture.lead(GROUP, 4, RedriveFixture.settings(100, Backoff.OFF, true));

        // Then the second has its last attempt
        assertThat(fixture.fetch(queue, "m", 10))
                .map(record -> text(record.value()))
                .containsExactly("job 1");
        fixture.acknowledge(queue, "m", 1, RELEASE);
        assertThat(acceptAll(queue)).containsExactly(3L);
        assertThat(fixture.topics.records(DEAD).stream().skip(5))
                .map(record -> DeadLetter.of(record).orElseThrow().offset())
                .containsExactly(2L, 1L);
        assertThat(redrive()).isEqualTo(new RedriveCounts(3, 4, 0, 0, 0, 0));
    }

    @Test
    void aDoubledAcknowledgementChangesNothing() {
        failed(1);
        redrive();
        Leader queue = fixture.lead(GROUP, 0, PLAIN);
        fixture.fetch(queue, "m", 1);
        List<Errors> response =
                queue.acknowledge("m", Acknowledgement.of(0, 0, ACCEPT), Acknowledgement.of(0, 0, RELEASE));

        assertThat(response).containsExactly(Errors.INVALID_RECORD_STATE);
        assertThat(fixture.acknowledge(queue, "m", 0, ACCEPT)).containsExactly(Errors.NONE);
    }

    @Test
    void recordsInFlightCanEndAfterTheLedgerWasDeleted() {
        failed(1);
        redrive();
        Leader queue = fixture.lead(GROUP, 0, PLAIN);
        fixture.fetch(queue, "m", 1);
        fixture.hasLedger = false;
        fixture.faults = () -> Fault.LOSE_REQUEST;

        assertThat(fixture.acknowledge(queue, "m", 0, ACCEPT)).containsExactly(Errors.NONE);
        assertThat(queue.partition.redriven().isEmpty()).isTrue();
    }

    @Test
    void aLetterThatWasFinishedInADeletedLedgerIsDeliveredWhenItIsRedrivenAgain() {
        // Given one finished job, and one in flight
        failed(2);
        redrive();
        Leader queue = fixture.lead(GROUP, 0, PLAIN);
        fixture.fetch(queue, "m", 2);
        fixture.acknowledge(queue, "m", 0, ACCEPT);

        // When
        fixture.ledger.withoutTopics(_ -> false, _ -> true).forEach(fixture.ledger::apply);
        fixture.image = fixture.image.apply(new Command.CreateTopic(
                InternalTopics.REDRIVE,
                new Uuid(3, 3),
                List.of(PartitionImage.fresh(List.of(1), List.of(1))),
                new TreeMap<>()));
        redrive();

        // Then
        assertThat(offsets(fixture.fetch(queue, "m", 2))).containsExactly(0L);
    }

    @Test
    void theLedgerKnowsTheFirstUnfinishedLetterOfAllGroups() {
        failed(2);
        fixture.fail("other", 0, 0);
        fixture.redrive("other", RedriveFilter.ALL, false);
        assertThat(fixture.ledger.firstUnfinished()).map(LetterId::offset).containsExactly(2L);
        redrive();
        Leader queue = fixture.lead(GROUP, 0, PLAIN);
        fixture.fetch(queue, "m", 1);

        fixture.acknowledge(queue, "m", 0, ACCEPT);

        assertThat(fixture.ledger.firstUnfinished()).map(LetterId::offset).containsExactly(1L);
    }

    @Test
    void oneAcknowledgementCoversRedrivenJobsAndOthers() {
        failed(1);
        redrive();
        Leader queue = fixture.lead(GROUP, 0, PLAIN);
        fixture.produce(2);
        assertThat(offsets(queue.fetch("m", 10))).containsExactly(0L);
        assertThat(offsets(queue.fetch("m", 10))).containsExactly(1L, 2L);

        var response = queue.acknowledge("m", new Acknowledgement(0, 2, List.of(ACCEPT, RELEASE, ACCEPT)));

        assertThat(response).containsExactly(Errors.NONE);
        assertThat(offsets(queue.fetch("m", 10))).containsExactly(1L);
        assertThat(queue.waiting()).isZero();
    }

    @Test
    void anAcceptIsConfirmedOnlyOnceTheLedgerHasIt() {
        failed(1);
        redrive();
        Leader queue = fixture.lead(GROUP, 0, PLAIN);
        fixture.fetch(queue, "m", 1);
        fixture.faults = () -> Fault.LOSE_REQUEST;

        List<Errors> response = fixture.acknowledge(queue, "m", 0, ACCEPT);
        fixture.lanes.advance(3_000);

        assertThat(response).isEmpty();
        fixture.faults = () -> Fault.NONE;
        fixture.lanes.advance(1_000);
        assertThat(response).containsExactly(Errors.NONE);
    }

    @Test
    void aReplacedLeaderCannotConfirmWhatItsSuccessorDelivers() {
        failed(1);
        redrive();
        Leader replaced = fixture.lead(GROUP, 0, PLAIN);
        fixture.fetch(replaced, "a", 1);
        Leader successor = fixture.lead(GROUP, 1, PLAIN);

        List<Errors> response = fixture.acknowledge(replaced, "a", 0, ACCEPT);

        assertThat(response).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(fixture.fetch(successor, "b", 1)).hasSize(1);
    }

    @Test
    void theLedgerForgetsWhatHasLeftTheDeadLetterTopicAndDeletedTopics() {
        failed(2_100);
        Leader queue = fixture.lead(GROUP, 0, RedriveFixture.settings(1_000, Backoff.OFF, false));
        redrive();
        while (queue.waiting() > 0) {
            List<Record> records = fixture.fetch(queue, "m", 500);
            var all = Acknowledgement.of(
                    records.getFirst().offset(), records.getLast().offset(), ACCEPT);
            queue.acknowledge("m", all);
        }
        fixture.topics.deleteBefore(DEAD, 2_100);
        fixture.fail(GROUP, 0, 0);

        redrive();

        assertThat(fixture.ledger.withoutTopics(_ -> false, _ -> false)).isEmpty();
        assertThat(fixture.ledger.withoutTopics(_ -> false, DEAD.topicId()::equals))
                .hasSize(1);
    }

    @Test
    @Tag("slow")
    void underFaultsNoRecordIsLostAndNoConfirmedAcceptIsDeliveredAgain() {
        for (int seed = 0; seed < 100; seed++) runWithFaults(seed);
    }

    private static void runWithFaults(int seed) {
        Random random = new Random(seed);
        RedriveFixture cluster = new RedriveFixture();
        cluster.produce(30);
        cluster.fail(GROUP, 0, 29);
        cluster.redrive(GROUP, RedriveFilter.ALL, false);
        cluster.faults = () ->
                random.nextInt(6) > 0 ? Fault.NONE : random.nextBoolean() ? Fault.LOSE_REQUEST : Fault.LOSE_RESPONSE;
        QueueSettings settings = RedriveFixture.settings(8, Backoff.OFF, random.nextBoolean());
        List<Leader> leaders = new ArrayList<>(List.of(cluster.lead(GROUP, 0, settings)));
        Map<Long, List<Errors>> accepts = new HashMap<>();
        Set<Long> done = new HashSet<>();
        for (int round = 0; round < 300; round++) {
            if (round < 100 && random.nextInt(15) == 0) {
                leaders.getLast().close(new ApiError(Errors.NOT_LEADER_OR_FOLLOWER));
                leaders.add(cluster.lead(GROUP, leaders.size(), settings));
            }
            for (long offset : offsets(cluster.fetch(leaders.getLast(), "m", 1 + random.nextInt(3)))) {
                assertThat(accepts.getOrDefault(offset, List.of()))
                        .as("seed %d, offset %d", seed, offset)
                        .doesNotContain(Errors.NONE);
                byte type = (byte) random.nextInt(4);
                if (type == Acknowledgement.GAP) continue; // The consumer lets the lock expire.
                List<Errors> response = cluster.acknowledge(leaders.getLast(), "m", offset, type);
                if (type == ACCEPT) accepts.put(offset, response);
            }
            cluster.lanes.advance(random.nextInt(300));
        }
        done.addAll(accepts.keySet());
        cluster.topics.records(DEAD).stream()
                .skip(30)
                .forEach(letter -> done.add(DeadLetter.of(letter).orElseThrow().offset()));
        assertThat(done).as("seed %d", seed).hasSize(30);
        assertThat(leaders.getLast().waiting()).as("seed %d", seed).isZero();
    }

    private void failed(int count) {
        fixture.produce(count);
        fixture.fail(GROUP, 0, count - 1);
    }

    private RedriveCounts redrive() {
        return fixture.redrive(GROUP, RedriveFilter.ALL, false);
    }

    private static List<Long> offsets(List<Record> records) {
        return records.stream().map(Record::offset).toList();
    }
}

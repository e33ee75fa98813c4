package io.chronik.queues.redrive;

import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.REJECT;
import static io.chronik.queues.partition.Acknowledgement.RELEASE;
import static io.chronik.queues.redrive.RedriveFixture.DEAD;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.redrive.Redrive;
import io.chronik.admin.redrive.RedriveFilter;
import io.chronik.base.Backoff;
import io.chronik.metadata.Command;
import io.chronik.queues.partition.SharePartitionStatus;
import io.chronik.queues.redrive.RedriveQueue.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Redriven jobs whose workers are slow or absent, or whose dead letters are out of reach.
class RedriveObstaclesTest {
    private static final String GROUP = "workers";

    private final RedriveFixture fixture = new RedriveFixture();

    @Test
    void lettersAreCountedAlthoughNoWorkerFetches() {
        Leader leader = leadWithFailed(5, false);
        new Redrive(fixture, GROUP, RedriveFilter.ALL, false).step(Redrive.Cursor.START, 2);
        assertThat(leader.waiting()).isEqualTo(2);

        redrive();

        assertThat(leader.waiting()).isEqualTo(5);
        assertThat(leader.queue.isCounting()).isFalse();
    }

    @Test
    void aNewLeaderDoesNotClaimACountBeforeTheLedgerHasResponded() {
        leadWithFailed(5, false);
        redrive();
        fixture.faults = () -> RedriveFixture.Fault.LOSE_REQUEST;

        Leader next = fixture.lead(GROUP, 1, RedriveFixture.settings(100, Backoff.OFF, false));

        assertThat(next.queue.isCounting()).isTrue();
    }

    @Test
    void aFetchIsToldToWaitForJobsThatAreBeingRead() {
        Leader leader = leadWithFailed(1, false);
        redrive();
        List<Readiness> answers = new ArrayList<>();

        for (int i = 0; i < 2; i++) leader.run(() -> answers.add(leader.queue.readiness()));

        assertThat(answers).containsExactly(Readiness.SOON, Readiness.NOW);
    }

    @Test
    void noJobIsDeliveredWhileTheLedgerFailsOrResponsesAreNotRead() {
        Leader leader = leadWithFailed(3, false);
        redrive();
        assertThat(leader.fetch("m", 1)).hasSize(1);

        fixture.faults = () -> RedriveFixture.Fault.LOSE_REQUEST;
        fixture.acknowledge(leader, "m", 0, ACCEPT);
        fixture.lanes.advance(2_000);
        assertThat(fetch(leader)).isEmpty();

        fixture.faults = () -> RedriveFixture.Fault.NONE;
        fixture.reads.addUnsent(fixture.memory.limit().bytes());
        fixture.lanes.advance(2_000);
        assertThat(fetch(leader)).isEmpty();
        assertThat(leader.queue.obstacle().orElseThrow()).contains("do not read their responses");

        fixture.reads.addUnsent(-fixture.memory.limit().bytes());
        assertThat(fetch(leader)).containsExactly(1L, 2L);
    }

    @Test
    void aJobThatBacksOffFreesItsKeyWhenItsLetterIsDeleted() {
        fixture.produce(3);
        fixture.fail(GROUP, 0, 2);
        Leader leader = fixture.lead(GROUP, 0, RedriveFixture.settings(100, new Backoff(600_000, 600_000), true));
        redrive();
        assertThat(fetch(leader)).containsExactly(0L, 1L);
        fixture.acknowledge(leader, "m", 0, RELEASE);
        fixture.acknowledge(leader, "m", 1, ACCEPT);

        fixture.topics.deleteBefore(DEAD, 1);

        assertThat(acceptFor(leader, RedriveQueue.POLL_MS + 1_000)).containsExactly(2L);
    }

    @Test
    void aNewLeaderDoesNotStartABackOffAgain() {
        var settings = RedriveFixture.settings(100, new Backoff(60_000, 60_000), false);
        fixture.produce(1);
        fixture.fail(GROUP, 0, 0);
        Leader former = fixture.lead(GROUP, 0, settings);
        redrive();
        assertThat(fetch(former)).containsExactly(0L);
        fixture.acknowledge(former, "m", 0, RELEASE);
        fixture.changedMs = Optional.of(fixture.lanes.nowMs());
        fixture.lanes.advance(40_000);

        Leader next = fixture.lead(GROUP, 1, settings);

        assertThat(acceptFor(next, 15_000)).isEmpty();
        assertThat(acceptFor(next, 10_000)).containsExactly(0L);
    }

    @Test
    void aFailedJobWhoseLetterIsInTheTrashIsNotReadAgainAndAgain() {
        Leader leader = leadWithFailed(1, false);
        redrive();
        assertThat(fetch(leader)).containsExactly(0L);
        fixture.topics.trashed.add(DEAD);
        fixture.acknowledge(leader, "m", 0, REJECT);
        int readCount = fixture.topics.readCount;

        leader.run(() ->
                leader.partition.configure(RedriveFixture.settings(100, Backoff.OFF, true), fixture.lanes.nowMs()));

        assertThat(fetch(leader)).isEmpty();
        assertThat(fixture.topics.readCount).isEqualTo(readCount + 1);
        fixture.produce(1);
        assertThat(fetch(leader)).as("a job of the partition").containsExactly(1L);
    }

    @Test
    void jobsThatFailedOutOfOrderBeforeOrderPerKeyWasOnAreReturnedInOrder() {
        fixture.produce(3);
        fixture.fail(GROUP, 2, 2);
        fixture.fail(GROUP, 0, 0);
        Leader leader = fixture.lead(GROUP, 0, RedriveFixture.settings(100, Backoff.OFF, true));

        new Redrive(fixture, GROUP, RedriveFilter.ALL, false).step(Redrive.Cursor.START, 1);

        assertThat(fetch(leader)).containsExactly(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJobThatFailsAgainFollowsItsDeadLetterTopicOutOfTheTrash(boolean isPurged) {
        // Given
        Leader leader = leadWithFailed(1, false);
        redrive();
        assertThat(fetch(leader)).containsExactly(0L);
        fixture.topics.trashed.add(DEAD);
        fixture.acknowledge(leader, "m", 0, REJECT);
        fixture.lanes.advance(5_000);
        assertThat(leader.queue.stall()).isPresent();

        // When
        var renamed = new TopicIdPartition(new Uuid(3, 3), 0, "dlq.renamed");
        fixture.topics.append(
                renamed,
                Compression.NONE,
                new SimpleRecord(fixture.topics.records(DEAD).getFirst()));
        fixture.lettersIn = Optional.of(renamed).filter(_ -> !isPurged);
        fixture.image = fixture.image.apply(new Command.SetFeature("another", (short) 1));
        leader.onChange();

        // Then
        assertThat(leader.partition.redriven().isEmpty()).isTrue();
        assertThat(fixture.topics.records(DEAD)).hasSize(isPurged ? 1 : 2);
        assertThat(fixture.report.lostCount()).isEqualTo(isPurged ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lettersInAnObjectStoreThatFailsHoldUpLocalOnesOnlyWithOrderPerKey(boolean keyOrder) {
        Leader leader = leadWithFailed(4, keyOrder);
        redrive();
        fixture.topics.localStartOffsets.put(DEAD, 2L);

        assertThat(acceptFor(leader, 10_000)).isEqualTo(keyOrder ? List.of() : List.of(2L, 3L));
        assertThat(leader.queue.obstacle().orElseThrow()).contains("object store");

        fixture.topics.localStartOffsets.clear();
        assertThat(acceptFor(leader, 5_000)).isEqualTo(keyOrder ? List.of(0L, 1L, 2L, 3L) : List.of(0L, 1L));
        assertThat(leader.queue.obstacle()).isEmpty();
    }

    @Test
    void originalsInAnObjectStoreThatFailsAreSkippedTogether() {
        fixture.copies = false;
        Leader leader = leadWithFailed(32, false);
        redrive();
        fixture.topics.localStartOffsets.put(RedriveFixture.JOBS, 30L);

        assertThat(acceptFor(leader, 5_000)).containsExactly(30L, 31L);
        fixture.topics.localStartOffsets.clear();
        assertThat(acceptFor(leader, 5_000)).hasSize(30);
    }

    @Test
    void aWindowOfJobsThatWaitForTheirNextAttemptIsAStall() {
        fixture.produce(3);
        fixture.fail(GROUP, 0, 2);
        Leader leader = fixture.lead(GROUP, 0, RedriveFixture.settings(1, new Backoff(60_000, 60_000), true));
        redrive();
        assertThat(fetch(leader)).containsExactly(0L);

        fixture.acknowledge(leader, "m", 0, RELEASE);

        assertThat(leader.partition.status(3, fixture.lanes.nowMs()).stall())
                .isEqualTo(SharePartitionStatus.Stall.BACKING_OFF);
    }

    @Test
    void aJobThatIsLargeOnlyWhenDecompressedIsSentCompressed() {
        byte[] value = new byte[3 << 20];
        fixture.topics.append(RedriveFixture.JOBS, Compression.gzip().build(), new SimpleRecord(value));
        fixture.fail(GROUP, 0, 0);
        Leader leader = fixture.lead(GROUP, 0, RedriveFixture.settings(100, Backoff.OFF, false));
        redrive();
        List<RedriveQueue.Delivery> sent = new ArrayList<>();

        for (int i = 0; i < 3; i++)
            leader.run(() ->
                    Optional.ofNullable(leader.queue.acquire("m", 1, 1, true)).ifPresent(sent::add));

        assertThat(sent.getFirst().records().sizeInBytes()).isLessThan(100_000);
        assertThat(sent.getFirst().records().records().iterator().next().valueSize())
                .isEqualTo(value.length);
    }

    private Leader leadWithFailed(int count, boolean keyOrder) {
        fixture.produce(count);
        fixture.fail(GROUP, 0, count - 1);
        return fixture.lead(GROUP, 0, RedriveFixture.settings(100, Backoff.OFF, keyOrder));
    }

    private void redrive() {
        fixture.redrive(GROUP, RedriveFilter.ALL, false);
    }

    private List<Long> acceptFor(Leader leader, long durationMs) {
        List<Long> accepted = new ArrayList<>();
        for (long ms = 0; ms < durationMs; ms += 250) {
            for (long offset : fetch(leader)) {
                fixture.acknowledge(leader, "m", offset, ACCEPT);
                accepted.add(offset);
            }
            fixture.lanes.advance(250);
        }
        return accepted;
    }

    private static List<Long> fetch(Leader leader) {
        return leader.fetch("m", 10).stream().map(Record::offset).toList();
    }
}

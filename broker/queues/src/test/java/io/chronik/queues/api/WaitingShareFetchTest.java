package io.chronik.queues.api;

import static io.chronik.queues.api.QueueNode.summary;
import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.RELEASE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Backoff;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.net.RecordedRequest;
import io.chronik.queues.partition.Acknowledgement;
import io.chronik.queues.partition.QueueSettings.Delay;
import io.chronik.queues.partition.scan.DueForms;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class WaitingShareFetchTest extends OnQueueNode {
    private static final Delay DELAY = new Delay(true, "due", -1, true, DueForms.STRICT);

    @Test
    void anEmptyFetchWaitsExactlyItsTime() {
        RecordedRequest request = ann.send(ann.requests.fetch(0).setMaxWaitMs(500));

        node.time.advance(499);
        assertThat(request.waits()).isTrue();
        node.time.advance(1);
        assertThat(summary(request)).isEqualTo("p0");
    }

    @Test
    void aWithheldMirrorDeliversNothingUntilItIsCompared() {
        // Given
        node.produce(0, 1, 1);
        node.apply(new LinkCommand.SetLink(new Link(
                "old",
                new Uuid(6, 6),
                LinkSource.of("source:9092", "source", Map.of()),
                List.of(),
                List.of(),
                0,
                Set.of(),
                Link.State.ACTIVE)));
        node.apply(new LinkCommand.SetMirror(
                new Mirror(QueueNode.TOPIC_ID, "jobs", "old", Uuid.ZERO_UUID, new MirrorState.Paused())));
        node.apply(new LinkCommand.SetMirrorGaps(QueueNode.TOPIC_ID, 0, 1));

        // When
        RecordedRequest withheld = ann.send(ann.requests.fetch(0));
        node.apply(new LinkCommand.SetMirrorGaps(QueueNode.TOPIC_ID, 0, 0));
        RecordedRequest compared = ann.send(ann.requests.fetch(0));

        // Then
        assertThat(summary(withheld)).isEqualTo("p0 OFFSET_NOT_AVAILABLE");
        assertThat(summary(compared)).isEqualTo("p0 0-0x1");
    }

    @Test
    void newRecordsGoToTheFetchThatHasWaitedLongest() {
        RecordedRequest first = ann.await();
        RecordedRequest second = bob.await();

        node.produce(0, 1, 1);
        RecordedRequest third = ann.await();
        node.produce(0, 1, 1);

        assertThat(summary(first)).isEqualTo("p0 0-0x1");
        assertThat(summary(second)).isEqualTo("p0 1-1x1");
        assertThat(third.waits()).isTrue();
    }

    @Test
    void aConsumerThatFreesTheWindowDoesNotOvertakeOneThatWaits() {
        // Given
        node.configure(settings(2, false, Backoff.OFF, Delay.OFF, false));
        for (int i = 0; i < 3; i++) node.produce(0, 2, 1);
        ann.fetch(0);
        RecordedRequest waiting = bob.await();
        // When
        RecordedRequest next =
                ann.send(ann.requests.fetchAcknowledging(0, 1, ACCEPT).setMaxWaitMs(1_000));
        // Then
        assertThat(summary(waiting)).isEqualTo("p0 2-3x1");
        assertThat(next.waits()).isTrue();
    }

    @Test
    void thePartitionsOfASessionTakeTurns() {
        ann.fetch(0, 1);
        for (int i = 0; i < 4; i++) node.produce(i % 2, 1, 1);

        assertThat(ann.ask(ann.requests.fetch().setMaxRecords(1))).isEqualTo("p0 0-0x1");
        assertThat(ann.ask(ann.requests.fetch().setMaxRecords(1))).isEqualTo("p1 0-0x1");
        assertThat(ann.ask(ann.requests.fetch().setMaxRecords(2))).isEqualTo("p0 1-1x1; p1 1-1x1");
    }

    @Test
    void aFetchThatWaitsForMinBytesHoldsNoLock() {
        // Given
        RecordedRequest large =
                ann.send(ann.requests.fetch(0).setMinBytes(1_000).setMaxWaitMs(5_000));
        // When
        node.produce(0, 1, 10);
        // Then
        assertThat(bob.fetch(0)).isEqualTo("p0 0-0x1");
        node.produce(0, 1, 500);
        assertThat(large.waits()).isTrue();
        node.produce(0, 1, 500);
        assertThat(summary(large)).isEqualTo("p0 1-2x1");
    }

    @Test
    void atItsDeadlineAFetchTakesLessThanMinBytes() {
        node.produce(0, 1, 10);
        RecordedRequest request =
                ann.send(ann.requests.fetch(0).setMinBytes(1_000).setMaxWaitMs(100));

        node.time.advance(100);

        assertThat(summary(request)).isEqualTo("p0 0-0x1");
    }

    @Test
    void anExpiredLockWakesAFetch() {
        node.produce(0, 1, 1);
        ann.fetch(0);
        RecordedRequest waiting = bob.await();

        node.time.advance(LOCK_MS - 1);
        assertThat(waiting.waits()).isTrue();
        node.time.advance(1);
        assertThat(summary(waiting)).isEqualTo("p0 0-0x2");
    }

    @Test
    void theEndOfABackOffWakesAFetch() {
        node.configure(settings(100, false, new Backoff(700, 700), Delay.OFF, false));
        node.produce(0, 1, 1);
        ann.fetch(0);
        RecordedRequest waiting = bob.await();

        ann.acknowledge(0, 0, RELEASE);

        node.time.advance(699);
        assertThat(waiting.waits()).isTrue();
        node.time.advance(1);
        assertThat(summary(waiting)).isEqualTo("p0 0-0x2");
    }

    @Test
    void aDueTimeWakesAFetch() {
        node.configure(settings(100, false, Backoff.OFF, DELAY, false));
        RecordedRequest waiting = ann.await();

        node.produce(0, delayed(12_345, 1, 1));

        node.time.advance(12_344);
        assertThat(waiting.waits()).isTrue();
        node.time.advance(1);
        assertThat(summary(waiting)).isEqualTo("p0 0-0x1");
    }

    @Test
    void aRecordBehindMegabytesOfDelayedOnesIsFound() {
        node.configure(settings(100, false, Backoff.OFF, DELAY, false));
        for (int i = 0; i < 30; i++) node.produce(0, delayed(3_600_000, 100, 1_000));
        node.produce(0, 1, 1);

        assertThat(summary(ann.await())).isEqualTo("p0 3000-3000x1");
    }

    @Test
    void aChangedSettingWakesAFetch() {
        node.configure(settings(1, false, Backoff.OFF, Delay.OFF, false));
        node.produce(0, 1, 1);
        node.produce(0, 1, 1);
        ann.fetch(0);
        RecordedRequest waiting = bob.await();
        assertThat(waiting.waits()).isTrue();

        node.configure(settings(2, false, Backoff.OFF, Delay.OFF, false));

        assertThat(summary(waiting)).isEqualTo("p0 1-1x1");
    }

    @Test
    void theNextRequestOfASessionEndsItsWaitingFetch() {
        RecordedRequest first = ann.await();

        RecordedRequest second = ann.await();
        node.produce(0, 1, 1);

        assertThat(summary(first)).isEqualTo("p0");
        assertThat(summary(second)).isEqualTo("p0 0-0x1");
    }

    @Test
    void anErrorThatTheClientKnowsIsRepeatedAfterAPause() {
        node.assign(0, 2);
        assertThat(summary(ann.await())).isEqualTo("p0 NOT_LEADER_OR_FOLLOWER");

        RecordedRequest repeated = ann.await();

        assertThat(repeated.waits()).isTrue();
        node.time.advance(50);
        assertThat(summary(repeated)).isEqualTo("p0 NOT_LEADER_OR_FOLLOWER");
    }

    private MemoryRecords delayed(long delayMs, int count, int valueBytes) {
        Header[] due = {
            new RecordHeader("due", Long.toString(node.nowMs() + delayMs).getBytes(UTF_8))
        };
        SimpleRecord[] records = new SimpleRecord[count];
        for (int i = 0; i < count; i++) records[i] = new SimpleRecord(node.nowMs(), null, new byte[valueBytes], due);
        return MemoryRecords.withRecords(Compression.NONE, records);
    }

    @Test
    void aThrottledMemberAcquiresNothingUntilItsTimeIsOver() {
        node.produce(0, 1, 10);
        ann.throttledUntilMs = node.time.nowMs() + 40_000;

        RecordedRequest waiting = ann.await();
        node.time.advance(39_999);
        assertThat(waiting.sent()).isNotDone();
        node.time.advance(1);

        assertThat(waiting.sent()).isDone();
        assertThat(ann.acknowledge(0, 0, Acknowledgement.ACCEPT)).isEqualTo(Errors.NONE);
    }
}

package io.chronik.queues.api;

import static io.chronik.queues.ShareRequests.batch;
import static io.chronik.queues.ShareRequests.sentOffsets;
import static io.chronik.queues.ShareRequests.summary;
import static io.chronik.queues.api.QueueNode.fetched;
import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Backoff;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.net.RecordedRequest;
import io.chronik.queues.ShareRequests;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.runtime.QueueConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SentRecordsTest extends OnQueueNode {
    /// Small batches are copied, and large ones are sent as slices.
    @ParameterizedTest
    @ValueSource(ints = {1, 3_000})
    void onlyTheBatchesWithAcquiredRecordsAreSent(int valueBytes) {
        for (int i = 0; i < 4; i++) node.produce(0, 2, valueBytes);

        ShareFetchResponseData first = fetched(ann.send(ann.requests.fetch(0).setMaxRecords(3)));
        ShareFetchResponseData strict =
                fetched(bob.send(bob.requests.fetch(0).setMaxRecords(1).setShareAcquireMode((byte) 1)));
        ann.send(ann.requests.acknowledge(0, batch(0, 3, RELEASE, ACCEPT, ACCEPT, ACCEPT)));
        ShareFetchResponseData scattered = fetched(ann.send(ann.requests.fetch()));

        assertThat(summary(first)).isEqualTo("p0 0-3x1");
        assertThat(sentOffsets(first)).containsExactly(0L, 1L, 2L, 3L);
        assertThat(summary(strict)).isEqualTo("p0 4-4x1");
        assertThat(sentOffsets(strict)).containsExactly(4L, 5L);
        assertThat(summary(scattered)).isEqualTo("p0 0-0x2 5-7x1");
        assertThat(sentOffsets(scattered)).containsExactly(0L, 1L, 4L, 5L, 6L, 7L);
    }

    /// The records are read in pieces for their keys. One batch is larger than a piece.
    @Test
    void batchesWhoseKeysAreReadArriveWhole() {
        node.configure(settings(100, false, Backoff.OFF, QueueSettings.Delay.OFF, true));
        for (int i = 0; i < 7; i++) node.produce(0, 1, i == 3 ? 300_000 : 100_000);

        ShareFetchResponseData first = fetched(ann.await());
        ann.send(ann.requests.acknowledge(0, batch(0, 4, RELEASE), batch(6, 6, RELEASE)));
        ShareFetchResponseData second = fetched(ann.await());

        assertThat(sentOffsets(first)).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(sentOffsets(second)).containsExactly(0L, 1L, 2L, 3L, 4L, 6L);
    }

    @Test
    void maxBytesLimitsAllButTheFirstBatch() {
        ann.fetch(0, 1);
        for (int i = 0; i < 6; i++) node.produce(i % 2, 1, 1_000);

        assertThat(ann.ask(ann.requests.fetch().setMaxBytes(1))).isEqualTo("p0 0-0x1");
        assertThat(ann.ask(ann.requests.fetch().setMaxBytes(2_500))).isEqualTo("p1 0-1x1");
        assertThat(ann.ask(ann.requests.fetch().setMaxBytes(0))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip"})
    void aLargeBatchOfWhichLittleIsAcquiredIsRebuilt(String codec) {
        // Given
        Random random = new Random(1);
        SimpleRecord[] records = new SimpleRecord[100];
        for (int i = 0; i < records.length; i++) {
            byte[] value = new byte[200];
            random.nextBytes(value);
            records[i] = new SimpleRecord(node.nowMs() + i, value);
        }
        node.produce(0, MemoryRecords.withRecords(Compression.of(codec).build(), records));
        ann.fetch(0);
        ann.send(ann.requests.acknowledge(0, batch(7, 7, RELEASE), batch(90, 91, RELEASE)));
        // When
        ShareFetchResponseData response = fetched(bob.send(bob.requests.fetch(0)));
        // Then
        assertThat(sentOffsets(response)).containsExactly(7L, 90L, 91L);
        assertThat(((MemoryRecords) ShareRequests.firstPartition(response).records()).records())
                .allSatisfy(record -> assertThat(new SimpleRecord(record)).isEqualTo(records[(int) record.offset()]));
    }

    @Test
    void readCommittedSkipsAbortedRecordsAndWaitsForOpenTransactions() {
        // Given
        node.configure(new QueueConfig(QueueSettings.DEFAULTS, true, "latest"));
        node.produceInTransaction(1);
        node.produceInTransaction(2);
        node.endTransaction(1, true);
        RecordedRequest waiting = ann.await();
        assertThat(waiting.waits()).isTrue();
        // When
        node.endTransaction(2, false);
        // Then
        assertThat(summary(fetched(waiting))).isEqualTo("p0 2-3x1");
        assertThat(sentOffsets(fetched(waiting))).containsExactly(2L, 3L);
    }

    @Test
    void readUncommittedDeliversOpenAndAbortedTransactions() {
        node.produceInTransaction(1);
        node.endTransaction(1, true);
        node.produceInTransaction(2);

        assertThat(ann.fetch(0)).isEqualTo("p0 0-1x1 3-4x1");
    }

    @Test
    void readsAreNotKeptWhileMemoryIsShort() {
        node.memory.setLimit(new MemoryLimit(MemoryKind.QUEUES, 100, 100_000, 1, 1));
        node.memory.add(50_000);
        for (int i = 0; i < 100; i++) node.produce(0, 1, 1_000);

        assertThat(ann.ask(ann.requests.fetch(0).setMaxRecords(1))).isEqualTo("p0 0-0x1");

        assertThat(node.memory.usedBytes()).isLessThan(100_000);
        assertThat(ann.fetch()).isEqualTo("p0 1-99x1");
    }

    @Test
    void recordsThatWereDeletedAreSkipped() {
        node.produce(0, 5, 1);
        ann.ask(ann.requests.fetch(0).setMaxRecords(1).setShareAcquireMode((byte) 1));
        node.produce(0, 5, 1);

        node.onReplica(0, replica -> replica.retention().deleteRecordsBefore(7));

        assertThat(bob.fetch(0)).isEqualTo("p0 7-9x1");
    }

    /// A consumer reports an acquired offset without a record as a gap, and the record would be lost.
    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "3, false", "4, true", "5, true"})
    void everyAcquiredRecordIsInItsResponse(int seed, boolean readsRecords) {
        node.configure(settings(2_000, false, Backoff.OFF, QueueSettings.Delay.OFF, readsRecords));
        Random random = new Random(seed);
        long produced = 0;
        for (int i = 0; i < 40; i++) {
            int count = 1 + random.nextInt(40);
            node.produce(0, count, random.nextBoolean() ? 5 : readsRecords ? 3_000 : 900);
            produced += count;
        }
        TreeSet<Long> accepted = new TreeSet<>();
        while (accepted.size() < produced) {
            ShareFetchResponseData response = fetched(ann.send(ann.requests
                    .fetch(0)
                    .setMaxWaitMs(1_000)
                    .setMaxRecords(1 + random.nextInt(200))
                    .setMaxBytes(1 + random.nextInt(200_000))
                    .setShareAcquireMode((byte) random.nextInt(2))));
            List<Long> sent = sentOffsets(response);
            assertThat(sent).isSorted().doesNotHaveDuplicates();
            List<AcknowledgementBatch> batches = new ArrayList<>();
            for (var range : ShareRequests.firstPartition(response).acquiredRecords()) {
                for (long offset : LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                        .toArray()) {
                    assertThat(sent.contains(offset)).as("offset %d", offset).isTrue();
                    boolean releases = range.deliveryCount() < 3 && random.nextInt(5) == 0;
                    if (!releases) assertThat(accepted.add(offset)).isTrue();
                    batches.add(batch(offset, offset, releases ? RELEASE : ACCEPT));
                }
            }
            RecordedRequest acknowledged =
                    ann.send(ann.requests.acknowledge(0, batches.toArray(AcknowledgementBatch[]::new)));
            assertThat(QueueNode.errorOf(acknowledged)).isEqualTo(Errors.NONE);
        }
        assertThat(node.store.startOffset(QueueNode.key(0))).isEqualTo(produced);
    }
}

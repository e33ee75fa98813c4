package io.chronik.queues.deadletter;

import static io.chronik.queues.deadletter.InMemoryTopics.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.record.BatchDecoder;
import io.chronik.base.Lane;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.VirtualLanes;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.queues.partition.DeadLetterRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionOutboxTest {
    private static final TopicIdPartition JOBS = new TopicIdPartition(new Uuid(1, 1), 3, "jobs");
    private static final TopicIdPartition DEAD = new TopicIdPartition(new Uuid(2, 2), 0, "dlq.jobs");

    private final VirtualLanes lanes = new VirtualLanes();
    private final Lane lane = lanes.lane();
    private final InMemoryTopics topics = new InMemoryTopics();
    private final List<Long> archived = new ArrayList<>();
    private Destination destination = new Destination.Ready(DEAD, true, 100_000, false, Optional.empty());
    private final MemoryPool memory =
            new MemoryPool(new MemoryLimit(MemoryKind.QUEUES, 100, 16 << 20, -1, 1), (_, _) -> {});
    private final DeadLetters node =
            new DeadLetters((_, _) -> destination, topics, _ -> 0, memory, lanes::nowMs, lanes.lane());
    private final Outbox outbox = open();

    @Test
    void aDeadLetterHasTheOriginalAndKafkasHeaders() {
        Header[] own = {new RecordHeader("trace", "t1".getBytes(UTF_8)), new RecordHeader("empty", null)};
        topics.append(JOBS, Compression.gzip().build(), job(0), new SimpleRecord(77, bytes("k"), bytes("v"), own));

        reject(1, 1);

        Record letter = topics.records(DEAD).getFirst();
        assertThat(List.of(text(letter.key()), text(letter.value()), letter.timestamp()))
                .isEqualTo(List.of("k", "v", 77L));
        assertThat(Arrays.stream(letter.headers())
                        .map(one -> one.key() + "=" + (one.value() == null ? null : new String(one.value(), UTF_8))))
                .startsWith(
                        "trace=t1",
                        "empty=null",
                        "__dlq.errors.topic=jobs",
                        "__dlq.errors.partition=3",
                        "__dlq.errors.offset=1",
                        "__dlq.errors.group=workers",
                        "__dlq.errors.delivery.count=2",
                        "__dlq.errors.message=Offset rejected by client.");
        assertThat(DeadLetter.originalHeaders(letter)).containsExactly(own);
    }

    @Test
    void recordsInAnObjectStoreThatFailsDoNotHoldUpLocalOnes() {
        produce(6);
        topics.localStartOffsets.put(JOBS, 3L);

        reject(0, 5);
        lanes.advance(2_000);
        assertThat(outbox.stall()).as("during a download").isEmpty();
        lanes.advance(3_000);

        assertThat(archived).containsExactly(3L, 4L, 5L);
        assertThat(outbox.stall().orElseThrow()).contains("object store");
        assertThat(outbox.waitsForStore()).isTrue();
        topics.localStartOffsets.clear();
        lanes.advance(3_000);
        assertThat(letterOffsets()).containsExactly(3L, 4L, 5L, 0L, 1L, 2L);
        assertThat(outbox.stall()).isEmpty();
    }

    @Test
    void recordsThatDecompressToMuchOfTheMemoryAreWrittenTwoAtATime() {
        // Given
        topics.append(JOBS, Compression.zstd().build(), new SimpleRecord(new byte[3 << 20]));
        topics.confirmsAtOnce = false;

        // When
        var failed = new DeadLetterRange(0, 0, 1, DeadLetterRange.Cause.REJECTED);
        for (int i = 0; i < 5; i++) lane.execute(() -> open().add(failed));

        // Then
        assertThat(topics.produceCount).isEqualTo(2);
        topics.confirmWrites();
        assertThat(archived).hasSize(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
    void aRecordThatFitsOnlyWhenCompressedIsCompressedAgain(String codec) {
        topics.append(JOBS, Compression.of(codec).build(), new SimpleRecord(new byte[500_000]), job(1));

        reject(0, 1);

        assertThat(archived).containsExactly(0L, 1L);
        assertThat(topics.records(DEAD).getFirst().valueSize()).isEqualTo(500_000);
    }

    @Test
    void aRecordIsArchivedOnlyOnceItsCopyIsConfirmed() {
        produce(3);
        topics.confirmsAtOnce = false;

        reject(0, 2);
        lanes.advance(60_000);

        assertThat(archived).isEmpty();
        topics.confirmWrites();
        assertThat(archived).containsExactly(0L, 1L, 2L);
    }

    @Test
    void deadLettersAreWrittenInBatchesThatFitTheTopic() {
        produce(1_000);

        reject(0, 999);

        assertThat(letterOffsets()).isEqualTo(LongStream.range(0, 1_000).boxed().toList());
        assertThat(topics.produceCount).isBetween(3, 6);
    }

    @Test
    void withCopyingOffADeadLetterHasNothingOfTheOriginal() {
        produce(1);
        destination = new Destination.Ready(DEAD, false, 100_000, false, Optional.empty());

        reject(0, 0);

        Record letter = topics.records(DEAD).getFirst();
        assertThat(letter.hasKey() || letter.hasValue()).isFalse();
        assertThat(DeadLetter.of(letter).orElseThrow().isCopy()).isFalse();
    }

    @Test
    void aRecordThatLeftTheLogStillGetsADeadLetter() {
        produce(3);
        topics.deleteBefore(JOBS, 2);

        reject(0, 2);

        assertThat(topics.records(DEAD).stream().map(letter -> text(letter.value())))
                .containsExactly("null", "null", "job 2");
        assertThat(archived).containsExactly(0L, 1L, 2L);
        assertThat(node.report().findings())
                .singleElement()
                .asString()
                .contains("workers", "(2, the latest in jobs-3)", "without content");
        lanes.advance(25 * 3_600_000L);
        assertThat(node.report().findings()).isEmpty();
    }

    @Test
    void deadLettersInAnotherSchemaContextAreWrittenAndReported() {
        produce(2);
        destination = new Destination.Ready(DEAD, true, 100_000, false, Optional.of(".staging"));

        reject(0, 0);
        assertThat(archived).containsExactly(0L);
        assertThat(node.report().findings()).singleElement().asString().contains("validation.context=.staging");

        destination = new Destination.Ready(DEAD, true, 100_000, false, Optional.empty());
        reject(1, 1);
        assertThat(node.report().findings()).isEmpty();
    }

    @Test
    void aFullDiskGetsTheDeadLettersThatFit() {
        produce(30);
        topics.check =
                letter -> topics.endOffset(DEAD) + letter.offset() < 9 ? Errors.NONE : Errors.KAFKA_STORAGE_ERROR;

        reject(0, 29);
        lanes.advance(5_000);

        assertThat(archived).isEqualTo(LongStream.range(0, 9).boxed().toList());
        assertThat(outbox.stall().orElseThrow()).contains("full");
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_ENOUGH_REPLICAS, min.insync.replicas",
        "KAFKA_STORAGE_ERROR, full",
        "NOT_LEADER_OR_FOLLOWER, chronik health",
        "INVALID_TIMESTAMP, LogAppendTime",
        "INVALID_RECORD, schema.validation",
        "MESSAGE_TOO_LARGE, max.message.bytes"
    })
    @Tag("slow")
    void aFailingWriteStallsWithItsFixAndResumesByItself(Errors error, String fix) {
        produce(4);
        topics.check = _ -> error;

        reject(0, 3);
        lanes.advance(600_000);

        assertThat(archived).isEmpty();
        assertThat(outbox.stall().orElseThrow()).contains(fix);
        assertThat(node.report().findings()).singleElement().asString().contains("workers", "4 waiting", fix);
        topics.check = _ -> Errors.NONE;
        lanes.advance(2_000);
        assertThat(letterOffsets()).containsExactlyInAnyOrder(0L, 1L, 2L, 3L);
        assertThat(archived).hasSize(4);
        assertThat(outbox.stall()).isEmpty();
        assertThat(node.report().findings()).isEmpty();
    }

    @Test
    void aRecordThatTheTopicRejectsDoesNotHoldUpTheOthers() {
        produce(100);
        topics.check = letter -> text(letter.value()).equals("job 41") ? Errors.INVALID_RECORD : Errors.NONE;

        reject(0, 99);

        assertThat(archived).hasSize(99).doesNotContain(41L);
        assertThat(letterOffsets()).hasSize(99);
        assertThat(outbox.stall().orElseThrow()).contains("offset 41");
    }

    @Test
    void aRecordThatIsTooLargeWithItsHeadersWaitsForALargerLimit() {
        topics.append(JOBS, Compression.NONE, new SimpleRecord(new byte[99_900]), job(1));
        reject(0, 1);
        assertThat(archived).containsExactly(1L);
        assertThat(outbox.stall().orElseThrow()).contains("max.message.bytes");

        destination = new Destination.Ready(DEAD, true, 200_000, false, Optional.empty());
        lanes.advance(2_000);

        assertThat(archived).containsExactly(1L, 0L);
    }

    @Test
    void aCompactedTopicTakesOnlyRecordsWithAKey() {
        topics.append(JOBS, Compression.NONE, new SimpleRecord(bytes("no key")), job(1));
        destination = new Destination.Ready(DEAD, true, 100_000, true, Optional.empty());

        reject(0, 1);

        assertThat(archived).containsExactly(1L);
        assertThat(outbox.stall().orElseThrow()).contains("cleanup.policy=delete");
    }

    @Test
    void aRecordThatWouldFillTheHeapIsNotDecompressed() {
        SimpleRecord huge = new SimpleRecord(new byte[BatchDecoder.MAX_RECORD_BYTES + 1]);
        topics.append(JOBS, Compression.lz4().build(), job(0), huge, job(2));

        reject(0, 2);

        assertThat(archived).containsExactly(0L, 2L);
        assertThat(outbox.stall().orElseThrow()).contains("offset 1", "decompresses");
    }

    @Test
    void aMissingTopicIsCreatedIfThatIsAllowed() {
        produce(1);
        Destination ready = destination;
        destination = new Destination.ToCreate("dlq.jobs", Map.of());
        reject(0, 0);

        destination = ready;
        lanes.advance(100);

        assertThat(topics.created).containsExactly("dlq.jobs");
        assertThat(archived).containsExactly(0L);
    }

    @Test
    void closedOutboxesReportNothingAndFreeTheirTurns() {
        produce(1);
        topics.confirmsAtOnce = false;
        for (int i = 0; i < 40; i++) {
            Outbox closing = open();
            lane.execute(() -> closing.add(new DeadLetterRange(0, 0, 1, DeadLetterRange.Cause.REJECTED)));
            lane.execute(closing::close);
        }
        assertThat(topics.produceCount).isEqualTo(16);
        topics.confirmsAtOnce = true;
        topics.confirmWrites();
        assertThat(archived).isEmpty();

        reject(0, 0);

        assertThat(archived).containsExactly(0L);
    }

    private Outbox open() {
        return node.open(
                "workers",
                JOBS,
                _ -> 0,
                lane,
                (first, last) -> LongStream.rangeClosed(first, last).forEach(archived::add));
    }

    private void reject(long firstOffset, long lastOffset) {
        lane.execute(() -> outbox.add(new DeadLetterRange(firstOffset, lastOffset, 2, DeadLetterRange.Cause.REJECTED)));
    }

    private void produce(int count) {
        topics.append(
                JOBS,
                Compression.NONE,
                IntStream.range(0, count).mapToObj(PartitionOutboxTest::job).toArray(SimpleRecord[]::new));
    }

    private List<Long> letterOffsets() {
        return topics.records(DEAD).stream()
                .map(letter -> DeadLetter.of(letter).orElseThrow().offset())
                .toList();
    }

    private static SimpleRecord job(int number) {
        return new SimpleRecord(1_000 + number, bytes("key " + number), bytes("job " + number));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}

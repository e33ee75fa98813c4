package io.chronik.queues.api;

import static io.chronik.queues.ShareRequests.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Backoff;
import io.chronik.net.RecordedRequest;
import io.chronik.queues.partition.QueueSettings.Delay;
import io.chronik.queues.partition.scan.DueForms;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An exception on a lane stops the node, so no value in a request may cause one.
class OddShareRequestsTest extends OnQueueNode {
    private static final int REQUESTS = 1_000 * Integer.getInteger("test.scale", 1);

    private final Random random = new Random(1);

    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "2, true"})
    void everyRequestGetsAResponseAndAllMemoryIsFreed(int version, boolean readsRecords) {
        // Given
        Delay delay = readsRecords ? new Delay(true, "due", -1, true, DueForms.STRICT) : Delay.OFF;
        node.configure(settings(100, false, Backoff.OFF, delay, readsRecords));
        for (int i = 0; i < 20; i++) node.produce(i % 2, 1 + random.nextInt(30), random.nextBoolean() ? 1 : 900);
        ann.version = version;
        bob.version = version;
        List<RecordedRequest> requests = new ArrayList<>();

        // When
        while (requests.size() < REQUESTS) {
            QueueNode.Member member = random.nextBoolean() ? ann : bob;
            requests.add(member.send(fetch(member, version).setShareSessionEpoch(0)));
            for (int epoch = 1; epoch < 6; epoch++) {
                int sent = random.nextInt(10) == 0 ? number() : epoch;
                requests.add(
                        random.nextBoolean()
                                ? member.send(fetch(member, version).setShareSessionEpoch(sent))
                                : member.send(acknowledge(member, version).setShareSessionEpoch(sent)));
            }
            node.time.advance(random.nextInt(500));
        }
        node.time.advance(65_000);
        ann.connection.close();
        bob.connection.close();
        node.time.advance(2 * QueueNode.IDLE_MS);

        // Then
        assertThat(requests).noneMatch(RecordedRequest::waits);
        assertThat(node.store.writes).hasSizeGreaterThan(5);
        assertThat(node.memory.usedBytes()).isZero();
    }

    private ShareFetchRequestData fetch(QueueNode.Member member, int version) {
        return member.requests
                .fetch(random.nextInt(2), number())
                .setMaxWaitMs(number())
                .setMinBytes(number())
                .setMaxBytes(number())
                .setMaxRecords(number())
                .setBatchSize(number())
                .setShareAcquireMode((byte) (version > 1 ? random.nextInt(2) : 0));
    }

    private ShareAcknowledgeRequestData acknowledge(QueueNode.Member member, int version) {
        long first = offset();
        long last = random.nextBoolean() ? first + random.nextInt(3) : offset();
        Byte[] types = Stream.generate(() -> (byte) random.nextInt(-1, 6))
                .limit(random.nextBoolean() ? 1 : random.nextInt(4))
                .toArray(Byte[]::new);
        return member.requests
                .acknowledge(random.nextInt(5) == 0 ? number() : random.nextInt(2), batch(first, last, types))
                .setIsRenewAck(version > 1 && random.nextBoolean());
    }

    private int number() {
        int[] numbers = {Integer.MIN_VALUE, -1, 0, 1, 1, 2, 3, 500, 100_000, Integer.MAX_VALUE};
        return numbers[random.nextInt(numbers.length)];
    }

    private long offset() {
        long[] extremes = {Long.MIN_VALUE, -1, Integer.MAX_VALUE, Long.MAX_VALUE - 1, Long.MAX_VALUE};
        return random.nextInt(4) == 0 ? extremes[random.nextInt(extremes.length)] : random.nextInt(100);
    }
}

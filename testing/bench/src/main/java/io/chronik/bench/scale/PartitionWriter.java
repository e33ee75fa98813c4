package io.chronik.bench.scale;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Writes one encoded batch to many partitions with acks=all, and retries until each has acknowledged it. It fails if
/// an offset is acknowledged twice, which means that a record was lost.
final class PartitionWriter {
    private static final int PARTITIONS_AT_ONCE = 3000;

    private final PartitionSet partitions;
    private final long[] endOffsets;
    private String lastError = "no leader";

    private interface AckListener {
        void onAck(int index, long baseOffset);
    }

    PartitionWriter(PartitionSet partitions) {
        this.partitions = partitions;
        endOffsets = new long[partitions.count()];
    }

    static MemoryRecords batch(int records, int valueBytes) {
        byte[] value = new byte[valueBytes];
        new Random(11).nextBytes(value);
        SimpleRecord[] all = new SimpleRecord[records];
        Arrays.fill(all, new SimpleRecord(System.currentTimeMillis(), value));
        return MemoryRecords.withRecords(Compression.NONE, all);
    }

    /// One small record to every partition.
    void writeAll() {
        write(partitions.all(), batch(1, 100));
    }

    void write(List<Integer> indexes, MemoryRecords batch) {
        long records = batch.batches().iterator().next().nextOffset();
        deliver(indexes, batch, (index, baseOffset) -> {
            if (baseOffset < endOffsets[index])
                throw new IllegalStateException(partitions.id(index) + " acknowledged offset " + baseOffset + " twice");
            endOffsets[index] = baseOffset + records;
        });
    }

    /// Sends an idempotent batch again that every partition has at `offset`.
    void requireDuplicate(MemoryRecords batch, long offset) {
        deliver(partitions.all(), batch, (index, baseOffset) -> {
            if (baseOffset != offset)
                throw new IllegalStateException(partitions.id(index) + " appended a duplicate at " + baseOffset);
        });
    }

    /// Reads back all that was acknowledged.
    void verify() {
        var _ = new PartitionReader(partitions).read(partitions.all(), index -> endOffsets[index]);
    }

    private void deliver(List<Integer> indexes, MemoryRecords batch, AckListener listener) {
        BitSet acknowledged = new BitSet();
        for (List<Integer> left = indexes; !left.isEmpty(); ) {
            for (int from = 0; from < left.size(); from += PARTITIONS_AT_ONCE) {
                attempt(left.subList(from, Math.min(left.size(), from + PARTITIONS_AT_ONCE)), batch, (index, at) -> {
                    acknowledged.set(index);
                    listener.onAck(index, at);
                });
            }
            left = left.stream().filter(index -> !acknowledged.get(index)).toList();
            if (!left.isEmpty()) partitions.backOff(left.size() + " writes, " + lastError);
        }
    }

    private void attempt(List<Integer> indexes, MemoryRecords batch, AckListener listener) {
        List<RawConnection> waiting = new ArrayList<>();
        indexes.stream().collect(Collectors.groupingBy(partitions::leader)).forEach((leader, led) -> {
            if (leader < 1) return;
            try {
                partitions.connection(leader).send(request(led, batch));
                waiting.add(partitions.connection(leader));
            } catch (UncheckedIOException e) {
                lastError = e.toString();
            }
        });
        for (RawConnection connection : waiting) {
            try {
                onResponse(connection.receive(new ProduceResponseData()), listener);
            } catch (UncheckedIOException e) {
                lastError = e.toString();
            }
        }
    }

    private ProduceRequestData request(List<Integer> indexes, MemoryRecords batch) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        indexes.stream().collect(Collectors.groupingBy(partitions::topic)).forEach((name, ofTopic) -> {
            var topic = new TopicProduceData().setName(name);
            for (int index : ofTopic)
                topic.partitionData()
                        .add(new PartitionProduceData()
                                .setIndex(index % PartitionSet.PER_TOPIC)
                                .setRecords(batch));
            request.topicData().add(topic);
        });
        return request;
    }

    private void onResponse(ProduceResponseData response, AckListener listener) {
        for (var topic : response.responses()) {
            int first = PartitionSet.firstIndex(topic.name());
            for (var partition : topic.partitionResponses()) {
                Errors error = Errors.forCode(partition.errorCode());
                if (error == Errors.NONE) listener.onAck(first + partition.index(), partition.baseOffset());
                else if (error.exception() instanceof RetriableException) lastError = error.name();
                else throw error.exception(partition.errorMessage());
            }
        }
    }
}

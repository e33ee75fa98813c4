package io.chronik.bench.scale;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;

/// Reads partitions from their start with the fetch sizes of a default consumer, and verifies each batch's checksum.
record PartitionReader(PartitionSet partitions) {
    interface BatchListener {
        void onBatch(int index, long expectedOffset, RecordBatch batch);
    }

    static FetchRequestData request() {
        return new FetchRequestData().setMaxWaitMs(500).setMinBytes(1).setMaxBytes(50 << 20);
    }

    static void add(FetchRequestData request, TopicPartition id, long offset) {
        List<FetchTopic> topics = request.topics();
        if (topics.isEmpty() || !topics.getLast().topic().equals(id.topic()))
            topics.add(new FetchTopic().setTopic(id.topic()));
        var partition = new FetchPartition().setPartition(id.partition()).setFetchOffset(offset);
        topics.getLast().partitions().add(partition.setPartitionMaxBytes(1 << 20));
    }

    static void requireAt(TopicPartition id, long expectedOffset, RecordBatch batch) {
        if (batch.baseOffset() != expectedOffset)
            throw new IllegalStateException(id + " returned offset " + batch.baseOffset() + " for " + expectedOffset);
    }

    /// Fails at a gap in the offsets. Returns the bytes read.
    long read(List<Integer> indexes, IntToLongFunction endOffset) {
        return read(indexes, endOffset, (index, offset, batch) -> requireAt(partitions.id(index), offset, batch));
    }

    long read(List<Integer> indexes, IntToLongFunction endOffset, BatchListener listener) {
        long[] positions = new long[partitions.count()];
        long bytes = 0;
        for (int from = 0; from < indexes.size(); from += PartitionSet.PER_TOPIC) {
            List<Integer> left =
                    new ArrayList<>(indexes.subList(from, Math.min(indexes.size(), from + PartitionSet.PER_TOPIC)));
            while (!left.isEmpty()) {
                // A response has no room for all, so those that are furthest behind come first.
                left.sort((one, other) -> Long.compare(positions[one], positions[other]));
                int next = left.getFirst();
                long fetched = fetch(partitions.leader(next), left, positions, listener);
                if (fetched == 0) partitions.backOff(partitions.id(next) + " lacks offset " + positions[next]);
                bytes += fetched;
                left.removeIf(index -> positions[index] >= endOffset.applyAsLong(index));
            }
        }
        return bytes;
    }

    private long fetch(int leader, List<Integer> indexes, long[] positions, BatchListener listener) {
        if (leader < 1) return 0;
        FetchRequestData request = request();
        for (int index : indexes) {
            if (partitions.leader(index) == leader) add(request, partitions.id(index), positions[index]);
        }
        FetchResponseData response;
        try {
            response = partitions.connection(leader).call(request, new FetchResponseData());
        } catch (UncheckedIOException _) {
            return 0;
        }
        long bytes = 0;
        for (var topic : response.responses()) {
            for (var partition : topic.partitions()) {
                if (!RawConnection.succeeded(partition.errorCode())) continue;
                int index = PartitionSet.firstIndex(topic.topic()) + partition.partitionIndex();
                for (RecordBatch batch : FetchResponse.recordsOrFail(partition).batches()) {
                    batch.ensureValid();
                    listener.onBatch(index, positions[index], batch);
                    positions[index] = batch.nextOffset();
                    bytes += batch.sizeInBytes();
                }
            }
        }
        return bytes;
    }
}

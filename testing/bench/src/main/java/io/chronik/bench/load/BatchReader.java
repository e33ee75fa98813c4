package io.chronik.bench.load;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;

/// Verifies a topic batch by batch, for loads that the Java consumer would take too long to read. Every checksum
/// must be correct, and no offset may be missing.
public final class BatchReader {
    /// The last that names topics.
    private static final short VERSION = 12;

    private static final int FETCH_BYTES = 4 << 20;
    private static final int TIMEOUT_MS = 60_000;

    private BatchReader() {}

    /// Throws unless the topic has `expected` records, all of them sound.
    public static void readAll(Topics topics, String topic, long expected) {
        long found = topics.describe(topic).partitions().parallelStream()
                .mapToLong(partition -> read(partition.leader(), new TopicPartition(topic, partition.partition())))
                .sum();
        if (found != expected) throw new IllegalStateException(found + " records came back, not " + expected);
    }

    /// The offset behind `records`, which must go on at `offset`.
    static long endOf(Records records, long offset) {
        long end = offset;
        for (RecordBatch batch : records.batches()) {
            batch.ensureValid();
            if (batch.baseOffset() != end)
                throw new IllegalStateException("offset " + batch.baseOffset() + " came instead of " + end);
            end = batch.nextOffset();
        }
        return end;
    }

    private static long read(Node leader, TopicPartition partition) {
        try (Socket socket = new Socket(leader.host(), leader.port())) {
            socket.setSoTimeout(TIMEOUT_MS);
            byte[] buffer = new byte[2 * FETCH_BYTES];
            long offset = 0;
            for (long end; (end = endOf(fetch(socket, partition, offset, buffer), offset)) > offset; ) offset = end;
            return offset;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The records lie in `buffer`.
    private static Records fetch(Socket socket, TopicPartition partition, long offset, byte[] buffer)
            throws IOException {
        var asked = new FetchRequest.PartitionData(Uuid.ZERO_UUID, offset, -1, FETCH_BYTES, Optional.empty());
        RequestHeader header = new RequestHeader(ApiKeys.FETCH, VERSION, "bench", 1);
        ByteBuffer request = FetchRequest.Builder.forConsumer(VERSION, 0, 0, Map.of(partition, asked))
                .setMaxBytes(FETCH_BYTES)
                .build(VERSION)
                .serializeWithHeader(header);
        ByteBuffer frame = ByteBuffer.wrap(buffer).putInt(request.remaining()).put(request);
        socket.getOutputStream().write(buffer, 0, frame.position());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int size = in.readInt();
        in.readFully(buffer, 0, size);
        var response = (FetchResponse) AbstractResponse.parseResponse(ByteBuffer.wrap(buffer, 0, size), header);
        response.error().maybeThrow();
        var answer = response.data().responses().getFirst().partitions().getFirst();
        Errors.forCode(answer.errorCode()).maybeThrow();
        return FetchResponse.recordsOrFail(answer);
    }
}

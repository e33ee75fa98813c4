package io.chronik.queues.retention;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.batch.RecordReader;
import io.chronik.queues.partition.scan.RecordScan;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/// Reads what a hold depends on from records that are too large to decompress into memory. Pure.
final class LargeRecords {
    private LargeRecords() {}

    /// The records at `offsets`, with the start of their keys, no values, and only the named headers.
    static List<Record> withoutValues(RecordBatch batch, List<Long> offsets, List<String> headerNames) {
        if (offsets.isEmpty()) return new ArrayList<>();
        ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
        batch.writeTo(bytes);
        List<ByteBuffer> names = headerNames.stream()
                .map(name -> ByteBuffer.wrap(name.getBytes(UTF_8)))
                .toList();
        List<Record> found = new ArrayList<>();
        try (RecordReader reader = RecordReader.over(bytes.flip(), Caps.NONE, RecordScan.HASHED_KEY_BYTES, names)) {
            while (found.size() < offsets.size()) {
                reader.next();
                long offset = batch.baseOffset() + reader.offsetDelta();
                if (!offsets.contains(offset)) continue;
                Header[] headers = IntStream.range(0, names.size())
                        .mapToObj(i -> new RecordHeader(
                                headerNames.get(i),
                                Utils.toNullableArray(reader.header(i).bytes())))
                        .toArray(Header[]::new);
                var record = new SimpleRecord(
                        Math.max(-1, RecordScan.timestampMs(reader, bytes)),
                        reader.key().bytes(),
                        null,
                        headers);
                MemoryRecords.withRecords(offset, Compression.NONE, record)
                        .records()
                        .forEach(found::add);
            }
        } catch (RecordReader.UnreadableBatchException e) {
            throw new CorruptRecordException("the batch at offset " + batch.baseOffset() + " is corrupt", e);
        }
        return found;
    }
}

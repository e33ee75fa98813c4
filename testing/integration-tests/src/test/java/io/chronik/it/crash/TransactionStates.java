package io.chronik.it.crash;

import static org.apache.kafka.clients.admin.TransactionState.COMPLETE_ABORT;
import static org.apache.kafka.clients.admin.TransactionState.COMPLETE_COMMIT;
import static org.apache.kafka.clients.admin.TransactionState.EMPTY;
import static org.apache.kafka.clients.admin.TransactionState.ONGOING;
import static org.apache.kafka.clients.admin.TransactionState.PREPARE_ABORT;
import static org.apache.kafka.clients.admin.TransactionState.PREPARE_COMMIT;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogKey;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.jspecify.annotations.Nullable;

/// Reads transaction states from the files of a `__transaction_state` replica, whether or not its node has reported
/// them. It continues where it stopped, unless the files have changed at that point.
final class TransactionStates {
    /// In the order of the numbers that the log has for them.
    static final List<TransactionState> ALL =
            List.of(EMPTY, ONGOING, PREPARE_COMMIT, PREPARE_ABORT, COMPLETE_COMMIT, COMPLETE_ABORT);

    /// Of a batch: up to its checksum, and some more.
    private static final int HEADER_BYTES = 32;

    /// The newest record of a transactional id.
    record Newest(long offset, TransactionState state) {}

    /// The last batch that was read.
    private record Place(Path segment, long position, ByteBuffer header) {}

    private final Path directory;
    private final Map<String, Newest> newest = new HashMap<>();
    private @Nullable Place last;

    TransactionStates(Path directory) {
        this.directory = directory;
    }

    /// By transactional id. The node must have ended or stand still.
    Map<String, Newest> read() {
        try {
            List<Path> segments = ReplicaLog.segments(directory);
            if (segments.isEmpty()) return Map.of();
            Path end = segments.getLast();
            Place known = last;
            if (known != null && known.segment.equals(end) && known.header.equals(header(end, known.position))) {
                read(end, known.position);
            } else {
                newest.clear();
                last = null;
                for (Path segment : segments) read(segment, 0);
            }
            return Map.copyOf(newest);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read(Path segment, long from) throws IOException {
        int size = Math.toIntExact(Files.size(segment) - from);
        int position = ReplicaLog.forEachBatch(bytes(segment, from, size), this::take);
        if (position >= 0) last = new Place(segment, from + position, header(segment, from + position));
    }

    private static ByteBuffer header(Path segment, long position) throws IOException {
        return bytes(segment, position, HEADER_BYTES);
    }

    /// Fewer when the file ends before.
    private static ByteBuffer bytes(Path file, long from, int size) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(size);
        try (FileChannel channel = FileChannel.open(file)) {
            while (bytes.hasRemaining() && channel.read(bytes, from + bytes.position()) > 0) {
                // On to the next part.
            }
        }
        return bytes.flip();
    }

    private void take(MutableRecordBatch batch) {
        for (Record record : batch) {
            String id = new TransactionLogKey(content(record.key()), (short) 0).transactionalId();
            if (!record.hasValue()) {
                newest.remove(id);
                continue;
            }
            ByteBuffer value = record.value();
            short version = value.getShort();
            byte status = new TransactionLogValue(new ByteBufferAccessor(value), version).transactionStatus();
            newest.put(id, new Newest(record.offset(), ALL.get(status)));
        }
    }

    /// Behind the version.
    private static ByteBufferAccessor content(ByteBuffer versioned) {
        versioned.getShort();
        return new ByteBufferAccessor(versioned);
    }
}

package io.chronik.queues.retention;

import io.chronik.admin.redrive.DeadLetter;
import io.chronik.queues.partition.scan.DueTime;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.Record;

/// Picks records of a partition that must not be deleted yet. Pure.
sealed interface KeepRule {
    /// No record before this offset is kept.
    long fromOffset();

    boolean keeps(Record record);

    /// A share group with delays, as a reader of one partition.
    ///
    /// @param startOffset the group has finished all records before it
    record Reader(String header, long startOffset) {}

    /// Keeps a delayed record that a group has not finished, if it is due after `dueAfterMs`.
    ///
    /// A due time is not compared with the topic's retention: that may have been lowered since the group accepted
    /// it.
    record Delayed(List<Reader> readers, long dueAfterMs) implements KeepRule {
        @Override
        public long fromOffset() {
            return readers.stream().mapToLong(Reader::startOffset).min().orElse(Long.MAX_VALUE);
        }

        @Override
        public boolean keeps(Record record) {
            for (Reader reader : readers) {
                if (record.offset() < reader.startOffset()) continue;
                long dueMs = DueTime.limit(dueTime(record, reader.header()), record.timestamp(), -1);
                if (dueMs >= 0 && dueMs > record.timestamp() && dueMs > dueAfterMs) return true;
            }
            return false;
        }

        /// The last header of that name applies.
        private static long dueTime(Record record, String name) {
            byte[] value = null;
            for (Header header : record.headers()) if (header.key().equals(name)) value = header.value();
            return DueTime.parse(value == null ? null : ByteBuffer.wrap(value));
        }
    }

    /// Keeps a dead letter that was written between `failedAfterMs` and `latestMs`. Its timestamp is the
    /// original's, and may be older than the topic's retention from the start.
    ///
    /// @param latestMs a later time is made up, and would keep the log for ever
    record RecentLetters(long fromOffset, long failedAfterMs, long latestMs) implements KeepRule {
        @Override
        public boolean keeps(Record record) {
            return record.offset() >= fromOffset
                    && DeadLetter.of(record)
                            .filter(letter -> letter.failedMs() > failedAfterMs && letter.failedMs() <= latestMs)
                            .isPresent();
        }
    }
}
